# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""External etcd's settings and unit: TLS everywhere, separate bootstrap settings, and least privilege."""

from __future__ import annotations

import shlex
import subprocess
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.fakes.unit_files import words
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

MEMBERS = [
    {
        "name": f"etcd{number}",
        "address": f"10.0.0.4{number}",
        "peer_url": f"https://10.0.0.4{number}:2380",
        "client_url": f"https://10.0.0.4{number}:2379",
    }
    for number in (1, 2, 3)
]


def _template(name: str, **given: Any) -> str:
    scope = {"etcd_name": "etcd2", "etcd_members": MEMBERS, **given}
    return str(render("etcd", f"lookup('ansible.builtin.template', '{name}')", **scope))


def settings(**given: Any) -> dict[str, str]:
    """etcd's settings by environment variable."""
    lines = [line for line in _template("etcd.env.j2", **given).splitlines() if line and not line.startswith("#")]
    return {name: value.strip('"') for name, _, value in (line.partition("=") for line in lines)}


def test_it_listens_with_tls_on_its_own_address_and_on_loopback() -> None:
    found = settings()
    assert found["ETCD_LISTEN_CLIENT_URLS"] == "https://10.0.0.42:2379,https://127.0.0.1:2379"
    assert found["ETCD_ADVERTISE_CLIENT_URLS"] == "https://10.0.0.42:2379"
    assert found["ETCD_LISTEN_PEER_URLS"] == "https://10.0.0.42:2380"
    assert found["ETCD_LISTEN_METRICS_URLS"] == "http://127.0.0.1:2381"
    assert [found[name] for name in ("ETCD_CLIENT_CERT_AUTH", "ETCD_PEER_CLIENT_CERT_AUTH")] == ["true", "true"]


def test_bootstrap_options_are_not_among_the_settings() -> None:
    names = [name for name in settings() if name.startswith("ETCD_INITIAL_CLUSTER")]
    assert names == []


def test_settings_do_not_depend_on_other_members() -> None:
    assert settings() == settings(etcd_members=MEMBERS[:2])


@pytest.mark.parametrize(
    ("given", "name", "value"),
    [
        ({"kube_etcd_quota_mib": 8192}, "ETCD_QUOTA_BACKEND_BYTES", "8589934592"),
        ({"kube_metrics": True}, "ETCD_LISTEN_METRICS_URLS", "http://0.0.0.0:2381"),
        ({"kube_etcd_compaction_retention": "1h"}, "ETCD_AUTO_COMPACTION_RETENTION", "1h"),
        ({"kube_etcd_config": {"heartbeat-interval": 200}}, "ETCD_HEARTBEAT_INTERVAL", "200"),
        ({"kube_etcd_config": {"logger": "zap", "log-level": "warn"}}, "ETCD_LOG_LEVEL", "warn"),
        ({"kube_etcd_config": {"quota-backend-bytes": "1"}}, "ETCD_QUOTA_BACKEND_BYTES", "1"),
    ],
)
def test_the_users_settings_win(given: dict[str, Any], name: str, value: str) -> None:
    assert settings(**given)[name] == value


def test_the_unit_waits_for_peers_and_can_write_only_its_data() -> None:
    unit = _template("etcd.service.j2", kube_etcd_data_directory="/data/etcd").splitlines()
    for line in (
        "Type=notify",
        "User=etcd",
        "TimeoutStartSec=infinity",
        "EnvironmentFile=-/etc/etcd/bootstrap.env",
        "ProtectSystem=strict",
        "ReadWritePaths=/data/etcd",
        "NoNewPrivileges=yes",
        "CapabilityBoundingSet=",
        "RequiresMountsFor=/data/etcd",
    ):
        assert line in unit


@pytest.mark.parametrize(
    ("data", "bootstrap", "starts"), [(True, False, True), (False, True, True), (False, False, False)]
)
def test_the_unit_starts_only_a_new_member_without_data(
    tmp_path: Path, data: bool, bootstrap: bool, starts: bool
) -> None:
    unit = _template("etcd.service.j2", kube_etcd_data_directory=str(tmp_path)).replace("\\\n", " ")
    (command,) = [line.partition("=")[2] for line in unit.splitlines() if line.startswith("ExecStartPre=")]
    command = command.replace("/etc/etcd/bootstrap.env", str(tmp_path / "bootstrap.env"))
    (tmp_path / "member/wal").mkdir(parents=True)
    for wanted, name in ((data, "member/wal/0.wal"), (bootstrap, "bootstrap.env")):
        if wanted:
            (tmp_path / name).touch()
    done = subprocess.run(shlex.split(command), capture_output=True, text=True, check=False)
    assert (done.returncode == 0) is starts
    assert starts or f"no data in {tmp_path}" in done.stdout


def test_server_certificates_allow_client_auth_and_name_the_member() -> None:
    wanted = render("etcd", "__etcd_member_certificates", etcd_name="etcd2", etcd_members=MEMBERS)
    by_name = {one["name"]: one for one in wanted}
    assert by_name["server"]["names"] == ["etcd2", "10.0.0.42", "localhost", "127.0.0.1"]
    assert by_name["peer"]["usages"] == ["server", "client"]
    assert [by_name[name].get("owner") for name in ("server", "peer", "client")] == ["etcd", "etcd", None]


def test_a_skipped_host_may_have_data() -> None:
    def nobody(**reports: Any) -> Any:
        hostvars = {host: {"__etcd_release": {"has_data": value}} for host, value in reports.items()}
        scope: dict[str, Any] = {"etcd_hosts": ["etcd1", "etcd2"], "hostvars": {"etcd1": {}, "etcd2": {}} | hostvars}
        return render("etcd", "__etcd_all_members_empty", **scope)

    assert nobody(etcd1=False, etcd2=False) is True
    assert nobody(etcd1=False, etcd2=True) is False
    assert nobody(etcd1=False) is False


@pytest.mark.parametrize("name", ["k8s etcd", "it's", "100%n", "$HOME", "${x}", "a;b", "(a)", "[a]", "`a`"])
def test_the_data_directory_is_one_word_for_systemd_and_the_shell(tmp_path: Path, name: str) -> None:
    directory = tmp_path / name
    unit = _template("etcd.service.j2", kube_etcd_data_directory=str(directory))
    assert words(unit, "RequiresMountsFor") == words(unit, "ReadWritePaths") == [str(directory)]
    command = [word.replace("/etc/etcd/", f"{tmp_path}/") for word in words(unit, "ExecStartPre")]
    environment = {"ETCD_DATA_DIR": settings(kube_etcd_data_directory=str(directory))["ETCD_DATA_DIR"]}
    start = partial(subprocess.run, command, env=environment, capture_output=True, text=True, check=False)
    assert f"no data in {directory}:" in start().stdout
    (directory / "member/wal").mkdir(parents=True)
    (directory / "member/wal/0.wal").touch()
    assert start().returncode == 0


def test_an_ordinary_data_directory_is_not_quoted_because_a_changed_unit_restarts_etcd() -> None:
    unit = _template("etcd.service.j2", kube_etcd_data_directory="/données/etcd-3.6_a")
    assert "'ls /données/etcd-3.6_a/member/wal/*.wal " in unit
    assert '"no data in /données/etcd-3.6_a: ' in unit
