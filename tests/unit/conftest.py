"""Settings of all unit tests."""

import gc

from hypothesis import settings

# Hypothesis' own profile for CI has fixed seeds and no time limits.
settings.load_profile("ci")

# With Python's default, the garbage collector scans the objects of thousands of collected tests again and again.
gc.set_threshold(100_000)
