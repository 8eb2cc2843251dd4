"""Write the table of scenarios in docs/testing.md: `make docs`."""

import yaml

from tools import results
from tools.collection_link import ROOT
from tools.gate_list import GATES, LEVELS, RELEASE, Gate

PAGE = ROOT / "docs" / "testing.md"
HEADER = "| Scenario | Target | Idempotence step | Proves | Last result |\n|---|---|---|---|---|\n"


def steps(scenario: str) -> list[str]:
    """Return the scenario's test sequence, or the default one."""
    default, own = (
        yaml.safe_load((ROOT / path).read_bytes()).get("scenario", {})
        for path in (".config/molecule/config.yml", f"molecule/{scenario}/molecule.yml")
    )
    return list((default | own)["test_sequence"])


def row(gate: Gate, last: results.Result | None) -> str:
    scenario = gate.name.removeprefix("molecule-")
    target = "clusters" if gate.group in LEVELS["clusters"] else "release" if gate.name in RELEASE else gate.group
    idempotence = "yes" if "idempotence" in steps(scenario) else "no"
    result = f"{last.verdict} in {last.minutes} min" if last else ""
    return f"| `{scenario}` | `test-{target}` | {idempotence} | {gate.proves} | {result} |\n"


def render() -> str:
    """Return the page with an up-to-date table."""
    before, rest = PAGE.read_text(encoding="utf-8").split(HEADER)
    after = rest.partition("\n\n")[2]
    recorded = results.read()
    rows = sorted(row(gate, recorded.get(gate.name)) for gate in GATES if gate.name.startswith("molecule-"))
    return f"{before}{HEADER}{''.join(rows)}\n{after}"


if __name__ == "__main__":
    PAGE.write_text(render(), encoding="utf-8")
    print(f"{PAGE.relative_to(ROOT)} is written")
