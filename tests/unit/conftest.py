"""Make property tests reproducible, and independent of the machine's speed."""

from hypothesis import settings

# Hypothesis' own profile for CI has fixed seeds and no time limits.
settings.load_profile("ci")
