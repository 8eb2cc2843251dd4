# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is measured, and its targets."""

from collections.abc import Mapping
from dataclasses import dataclass, field

EMPTY, TENTH, FULL = SIZES = ("empty", "tenth", "full")
MAX_MIB = 300
NAMESPACE_SHARE = 0.5  # of the time of a full restore, at full size
#: The steps in their order. At full size, each may take this multiple of its time at another size.
TARGETS = {
    "cluster": (1.5, EMPTY),
    "check": (3, EMPTY),
    "upgrade-plan": (3, EMPTY),
    "patch-plan": (3, EMPTY),
    "backup": (12, TENTH),
    "restore": (12, TENTH),
    "namespace": (12, TENTH),
    "encryption": (12, TENTH),
    "rotation": (12, TENTH),
}


@dataclass
class Figure:
    """One step at one size. `kib` is the RSS by command at its peak, and each of `counts` must be 0."""

    seconds: float = 0
    kib: dict[str, int] = field(default_factory=dict)
    anonymous_kib: int = 0
    counts: dict[str, int] = field(default_factory=dict)
    note: str = ""
    error: str = ""

    @property
    def mib(self) -> float:
        """The peak of the summed RSS."""
        return sum(self.kib.values()) / 1024

    @property
    def faults(self) -> list[str]:
        """What went wrong, apart from time and memory."""
        return [*filter(None, [self.error]), *(name for name, count in self.counts.items() if count)]


def judge(step: str, size: str, by_size: Mapping[str, Figure], restore: Figure | None = None) -> tuple[str, list[str]]:
    """Return the line for a step at one size, and the targets that it misses. `restore` is that step at this size."""
    figure, (factor, base_size) = by_size[size], TARGETS[step]
    missed, duration = figure.faults, f"{figure.seconds:.1f} s"
    if not figure.mib or (figure.mib > MAX_MIB and step != "namespace"):  # it runs an etcd and an API server
        missed.append(f"at most {MAX_MIB} MiB" if figure.mib else "no process was sampled")
    if size == FULL:
        base = by_size.get(base_size)
        if base is None or base.error:
            missed.append(f"no successful run at size {base_size} to compare with")
        else:
            duration += f" ({figure.seconds / base.seconds:.2f} x {base_size})"
            missed += [f"at most {factor:g} x {base_size}"] * (figure.seconds > factor * base.seconds)
    if (step, size) == ("namespace", FULL):
        if restore is None or restore.error:
            missed.append("no successful restore to compare with")
        else:
            duration += f" ({figure.seconds / restore.seconds:.2f} x restore)"
            if figure.seconds >= NAMESPACE_SHARE * restore.seconds:
                missed.append(f"under {NAMESPACE_SHARE:g} x restore")
    largest = ", ".join(f"{name} {kib >> 10}" for name, kib in sorted(figure.kib.items(), key=lambda one: -one[1])[:2])
    parts = [
        duration,
        f"{figure.mib:.0f} MiB ({largest}; anonymous {figure.anonymous_kib >> 10})",
        *(f"{count} {name}" for name, count in figure.counts.items()),
        *filter(None, [figure.note]),
    ]
    return f"{step}, {size}: {', '.join(parts)}: {'MISSED: ' + '; '.join(missed) if missed else 'ok'}", missed
