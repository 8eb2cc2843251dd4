# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Render the result of a check as a self-contained HTML page. All text from hosts is escaped."""

import math
import time
from collections.abc import Collection, Iterator, Sequence
from html import escape

from ...module_utils._etcd.quorum import majority
from .._conditions import diagnosis, report, status, trial
from .._conditions.control_plane import responds, voting_members
from .._conditions.diagnosis import Problem
from .._conditions.machines import CERTIFICATE_DAYS, DAY
from .._conditions.model import ERROR, WARNING, Cluster, Condition

STYLE = """
:root { color-scheme: light dark; --back: #fff; --card: #f5f6f8; --line: #c9ced6; --text: #1c2128; --soft: #59636e;
  --ok: #1a7f37; --warning: #8a5a00; --error: #c4202b }
@media (prefers-color-scheme: dark) { :root { --back: #14171c; --card: #1f242b; --line: #444c56; --text: #e6e9ed;
  --soft: #a0a9b4; --ok: #4fc26a; --warning: #e0a83a; --error: #ff7b76 } }
* { box-sizing: border-box }
body { margin: 0 auto; padding: 1rem; max-width: 64rem; font: 1rem/1.5 system-ui, sans-serif; background: var(--back);
  color: var(--text); overflow-wrap: anywhere }
h1 { font-size: 1.5rem; margin: 0 }
h2 { font-size: 1.1rem; margin: 2rem 0 .5rem }
p, ul { margin: .25rem 0 }
.soft { color: var(--soft) }
.ok { color: var(--ok) }
.warning { color: var(--warning) }
.error { color: var(--error) }
.tier { display: flex; flex-wrap: wrap; justify-content: center; gap: .5rem; padding: 0; list-style: none }
.tier li { border: 1px solid var(--line); border-top: 4px solid currentColor; border-radius: 6px; padding: .4rem .7rem;
  background: var(--card); min-width: 7.5rem; text-align: center }
.tier li > * { display: block; color: var(--text) }
.tier li small { color: var(--soft) }
.tier li i { color: inherit }
.link { width: 0; height: 1.2rem; margin: 0 auto; border-left: 2px solid var(--line) }
details { border: 1px solid var(--line); border-left: 4px solid currentColor; border-radius: 6px; margin: .4rem 0;
  background: var(--card) }
details > * { color: var(--text); margin: .4rem .8rem }
dl { display: grid; grid-template-columns: auto 1fr; gap: .3rem .8rem }
dt { overflow-wrap: normal }
dd { margin: 0 }
summary { cursor: pointer }
.time { display: grid; grid-template-columns: 2fr 3fr 6rem; gap: .3rem .8rem; align-items: center; font-size: .9rem }
.time > * { margin: 0 }
.bar { height: .6rem; background: var(--card); border: 1px solid var(--line); border-radius: 4px }
.bar i { display: block; height: 100%; background: currentColor; border-radius: 3px }
@media (max-width: 34rem) { .time { grid-template-columns: 1fr auto } .bar { display: none } }
"""
# Blocks scripts and external resources, in case some text was not escaped.
CONTENT_SECURITY_POLICY = "default-src 'none'; style-src 'unsafe-inline'"


def render(cluster: Cluster, problems: Sequence[Problem], accepted: Collection[str], name: str) -> str:
    """The whole page. `name` is the cluster name."""
    state = report.state(problems)
    heading = report.tally(problems) or "healthy"
    by_condition = {entry.condition.name: entry for problem in problems for entry in (*problem.effects, problem)}
    checked_at = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(cluster.now))
    trial_note = trial.note(cluster)
    parts = [
        '<!doctype html>\n<html lang="en">\n<meta charset="utf-8">',
        f'<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}">',
        '<meta name="viewport" content="width=device-width">',
        f"<title>{escape(name)}: {heading}</title>\n<style>{STYLE}</style>",
        f'<h1>{escape(name)}: <span class="{state}">{heading}</span></h1>',
        f'<p class="soft">Checked on {checked_at}. {fault_tolerance(cluster)}</p>',
        *([f"<p>{escape(trial_note)}</p>"] if trial_note else []),
        *(_problem_html(cluster, problem) for problem in problems),
        "<h2>Status</h2>\n<dl>",
        *(
            f'<dt class="{row_state or "soft"}">{label}</dt><dd>{escape(text)}</dd>'
            for row_state, label, text in status.rows(status.of(cluster, accepted), cluster.now)
        ),
        "</dl>",
        "<h2>Cluster topology</h2>",
        *_topology_html(cluster, problems),
        "<h2>Certificate expiry</h2>",
        *_certificates_html(cluster),
        "<h2>All conditions</h2>",
        *(_condition_html(entry, by_condition.get(entry.name), accepted) for entry in diagnosis.CONDITIONS),
        "</html>",
    ]
    return "\n".join(parts) + "\n"


def fault_tolerance(cluster: Cluster) -> str:
    """How many more etcd members can fail without a loss of quorum."""
    voters = voting_members(cluster)
    responding = sum(map(responds, voters))
    if not voters:
        return "No etcd member responds."
    tolerated = responding - majority(len(voters))
    consequence = "so quorum is lost" if tolerated < 0 else f"and {tolerated or 'none'} can fail without losing quorum"
    return f"{responding} of {len(voters)} etcd members respond, {consequence}."


def _problem_html(cluster: Cluster, problem: Problem) -> str:
    effects = "".join(f"<li>{escape(report.clause(effect))}</li>" for effect in problem.effects)
    impact = f"<p>Impact:</p><ul>{effects}</ul>" if effects else ""
    detail = "".join(
        f"<p>{escape(one)}</p>" for one in (problem.fault.detail, *report.errors(cluster, [problem])) if one
    )
    advice = _advice_html(problem.condition.why, problem.fix)
    return _details_html(
        problem.condition.name, problem.fault.state, report.clause(problem), detail + advice + impact, " open"
    )


def _details_html(name: str, state: str, summary: str, body: str, attributes: str = "") -> str:
    return f'<details class="{state}"{attributes}><summary><b>{name}</b> {escape(summary)}</summary>{body}</details>'


def _advice_html(why: str, fix: str) -> str:
    return f"<p>{escape(why)}</p><p><b>Fix:</b> {escape(fix)}.</p>"


def _topology_html(cluster: Cluster, problems: Sequence[Problem]) -> Iterator[str]:
    """One row of hosts per role, with badges for the etcd leader and the host that has the virtual IP."""
    workers = tuple(host for host in cluster.nodes if host not in cluster.control_planes)
    tiers = {"load balancer": cluster.load_balancers, "control plane": cluster.control_planes}
    tiers |= {"etcd": cluster.etcd_hosts, "worker": workers}
    leader = next((cluster.host_of(member["name"]) for member in voting_members(cluster) if member["is_leader"]), ())
    affected = {host for problem in problems for effect in problem.effects for host in effect.fault.hosts}
    states = {host: problem.fault.state for problem in reversed(problems) for host in problem.fault.hosts}
    vip_hosts = {host for host, facts in cluster.facts.items() if cluster.vip in (facts.addresses or ())}
    rows = []
    for role, hosts in tiers.items():
        cards = []
        for host in hosts:
            state = states.get(host, WARNING if host in affected else "ok")
            label = states.get(host, "affected" if host in affected else "ok")
            badges = [cluster.vip] * (host in vip_hosts) + ["etcd leader"] * (host in leader)
            spans = "".join(f"<span>{escape(badge)}</span>" for badge in badges)
            cards.append(f'<li class="{state}"><b>{escape(host)}</b><small>{role}</small>{spans}<i>{label}</i></li>')
        if cards:
            rows.append(f'<ul class="tier">{"".join(cards)}</ul>')
    yield '\n<div class="link"></div>\n'.join(rows)


def _certificates_html(cluster: Cluster) -> Iterator[str]:
    """A bar for each certificate, sorted by expiry. The scale is logarithmic to fit both days and years."""
    expiry: dict[tuple[int, str], list[str]] = {}
    for host, facts in cluster.facts.items():
        for certificate in facts.certificates or ():
            if not certificate.get("error"):
                expiry.setdefault(
                    (int((certificate["not_after"] - facts.epoch) // DAY), certificate["name"]), []
                ).append(host)
    longest = math.log1p(max([1, *(days for days, _name in expiry)]))
    yield '<div class="time">'
    for (days, name), hosts in sorted(expiry.items()):
        state = ERROR if days < 0 else WARNING if days < CERTIFICATE_DAYS else "ok"
        width = 100 * math.log1p(max(days, 0)) / longest
        remaining = "expired" if days < 0 else f"{days} days"
        yield f'<p>{escape(name)} <span class="soft">{escape(", ".join(hosts))}</span></p>'
        yield f'<p class="bar {state}"><i style="width: {width:.0f}%"></i></p><p class="{state}">{remaining}</p>'
    yield "</div>"


def _condition_html(condition: Condition, problem: Problem | None, accepted: Collection[str]) -> str:
    state = problem.fault.state if problem else "ok"
    summary = report.clause(problem) if problem else "accepted" if condition.name in accepted else "ok"
    return _details_html(condition.name, state, summary, _advice_html(condition.why, condition.fix))
