"""ansible-test, with the dill of PyPI for its pylint instead of an archive on GitHub, which not every machine reaches.

That dill cannot pickle on Python 3.15. pylint pickles only to use several CPUs, so this process gets one.
"""

import os
import re

from ansible_test._internal import io, python_requirements
from ansible_test._util.target.cli.ansible_test_cli_stub import main


def read_requirements(path: str) -> str:
    """Return a requirements file without the URL."""
    return re.sub(r"(?m)^dill @ .*", "dill==0.4.1", io.read_text_file(path))


if __name__ == "__main__":
    python_requirements.read_text_file = read_requirements
    os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
    main()
