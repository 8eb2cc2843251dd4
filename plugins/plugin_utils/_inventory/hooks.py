# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The hook points of kube_hooks, and their task files."""

from collections.abc import Mapping

VARIABLE = "kube_hooks"
AFTER_JOIN = "after_join"
POINTS = ("before_drain", "after_drain", "before_uncordon", AFTER_JOIN)


def entries(hooks: object) -> list[tuple[str, object]]:
    """(point, path) for each task file. A point has one path or a list of paths. Nothing is validated here."""
    points = hooks.items() if isinstance(hooks, Mapping) else ()
    return [
        (point, path) for point, value in points if value for path in (value if isinstance(value, list) else [value])
    ]
