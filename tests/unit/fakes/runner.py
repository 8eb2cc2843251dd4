# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A Runner, kubectl and a clock that tests control."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional, Union
from urllib.parse import parse_qsl

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result, Runner

Answer = Union[Result, Callable[[list[str], Optional[str]], Result]]


@dataclass(frozen=True)
class Call:
    """One recorded call."""

    argv: list[str]
    stdin: str | None = None
    env: dict[str, str] = field(default_factory=dict)

    @property
    def line(self) -> str:
        """The command as one string, to search in."""
        return " ".join(self.argv)


class FakeRunner:
    """Responds by the longest rule whose words all occur in argv in order. ``otherwise`` runs other commands.

    A rule's responses are used in turn, and the last one repeats: ``fake.on("kubectl get node", a, b)``. Without
    ``otherwise``, an unmatched command exits with 127. A page of ``Kubectl.each`` matches a rule for its path
    without the query, or else one for the equivalent ``kubectl get RESOURCE``.
    """

    def __init__(self, otherwise: Runner | None = None) -> None:
        self._otherwise = otherwise
        self.calls: list[Call] = []
        self._rules: list[tuple[list[str], list[Answer]]] = []

    def on(self, words: str, *answers: Answer) -> FakeRunner:
        """Answer commands that contain these words in order."""
        self._rules.append((words.split(), list(answers) or [Result(0)]))
        return self

    def run(
        self,
        argv: Sequence[str],
        stdin: str | None = None,
        env: Mapping[str, str] | None = None,
        timeout: float | None = None,
    ) -> Result:
        """Record the call and answer by the rules."""
        call = Call(list(argv), stdin, dict(env or {}))
        self.calls.append(call)
        forms = (call.argv, [word.partition("?")[0] for word in call.argv], as_get(call.argv))
        matching = [(*rule, form) for form in forms for rule in self._rules if _in_order(rule[0], form)]
        if not matching and self._otherwise is not None:
            return self._otherwise.run(argv, stdin, env, timeout)
        if not matching:
            return Result(127, "", f"{argv[0]}: not faked: {call.line}")
        _words, answers, form = max(matching, key=lambda rule: len(rule[0]))
        answer = answers.pop(0) if len(answers) > 1 else answers[0]
        return answer if isinstance(answer, Result) else answer(form if form is forms[2] else call.argv, stdin)

    def lines(self) -> list[str]:
        """All commands so far, one string each."""
        return [call.line for call in self.calls]


def as_get(argv: Sequence[str]) -> list[str]:
    """Translate the request for a page into the equivalent ``kubectl get RESOURCE``."""
    if list(argv[-3:-1]) != ["get", "--raw"] or "limit=" not in argv[-1]:
        return list(argv)
    path, _, text = argv[-1].partition("?")
    query, (*_, scope, namespace, resource) = dict(parse_qsl(text)), path.split("/")
    return [
        *argv[:-2],
        *(resource, "-o", "json"),
        *(["-n", namespace] if scope == "namespaces" else []),
        *(["-l", query["labelSelector"]] if "labelSelector" in query else []),
        *([f"--field-selector={query['fieldSelector']}"] if "fieldSelector" in query else []),
        *([] if scope == "namespaces" else ["--all-namespaces"]),
    ]


def listing(*objects: Mapping[str, object]) -> Answer:
    """kubectl that lists the objects of the requested kinds: ``fake.on("get", listing(node, pod))``."""

    def answer(argv: list[str], _stdin: str | None) -> Result:
        resources = as_get(argv)[argv.index("get") + 1]
        return Result(0, json.dumps({"items": [one for one in objects if str(one["kind"]).lower()[:-1] in resources]}))

    return answer


def read_yaml(_argv: list[str], stdin: str | None) -> Result:
    """kubectl that turns YAML into JSON: ``fake.on("patch --local", read_yaml)``."""
    return Result(0, "\n".join(json.dumps(one) for one in yaml.safe_load_all(stdin or "")))


def _in_order(words: list[str], argv: list[str]) -> bool:
    remaining = iter(argv)
    return all(word in remaining for word in words)


class FakeClock:
    """A clock, in seconds, that advances only during sleeps."""

    def __init__(self) -> None:
        self.now = 1000.0
        self.slept: list[float] = []

    def __call__(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        """Let time pass."""
        self.slept.append(seconds)
        self.now += seconds


def kubectl_of(runner: FakeRunner) -> Kubectl:
    """kubectl without retries."""
    clock = FakeClock()
    return Kubectl(runner, retry_seconds=0, clock=clock, sleep=clock.sleep)


@dataclass
class FakeModule:
    """The part of AnsibleModule that a module's functions read."""

    params: Mapping[str, object]
    check_mode: bool = False
