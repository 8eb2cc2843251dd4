# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run statistics: round trips, task results and changes per host, and the controller's CPU time."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field

from .timeline_text import columns, natural


@dataclass
class Cost:
    """Counts of one run. A round trip is one execution of a module on a host over a connection."""

    round_trips: Counter[str] = field(default_factory=Counter)
    results: Counter[str] = field(default_factory=Counter)
    changed: Counter[str] = field(default_factory=Counter)

    def add(self, host: str, result: Mapping[str, object], connected: bool) -> None:
        """Count one result of a task; `connected` says whether it used a connection to the host."""
        self.results[host] += 1
        self.changed[host] += bool(result.get("changed"))
        if connected:
            self.round_trips[host] += not result.get("skipped")

    def as_dict(self, elapsed: float, cpu: float) -> dict[str, object]:
        """Return the counts, the elapsed time and the controller's CPU time, for the JSON file."""
        hosts = len(self.results)
        return {
            "elapsed_seconds": round(elapsed, 2),
            "controller_cpu_seconds": round(cpu, 2),
            "controller_cpu_seconds_per_host": round(cpu / hosts, 2) if hosts else 0.0,
            "round_trips": dict(self.round_trips),
            "results": dict(self.results),
            "changed": dict(self.changed),
        }

    def lines(self, elapsed: float, cpu: float) -> list[str]:
        """Return the counts as a table."""
        rows = [("host", "round trips", "results", "changed")]
        for host in sorted(self.results, key=natural):
            rows.append((host, str(self.round_trips[host]), str(self.results[host]), str(self.changed[host])))
        hosts = max(len(self.results), 1)
        totals = f"{elapsed:.1f} s, {cpu:.1f} s of controller CPU time, {cpu / hosts:.2f} s per host"
        return [f"Cost: {totals}", *columns(rows)]
