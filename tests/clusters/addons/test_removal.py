# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removing the add-ons keeps users' data. The file's name makes it run last."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.clients.kube_api import KubeApi, KubeConfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.runs.playbook import PlaybookRun
from tests.support.sites.addons import FOLDER, certificate_of, certificates_object

CLAIM = f"{FOLDER}/persistentvolumeclaims/data"  # of test_local_storage.py


def test_removing_add_ons_keeps_user_data(
    inventory: Inventory, api: KubeApi, kubeconfig: KubeConfig, scenario_directory: Path, figure: Figure
) -> None:
    volume = api.get(CLAIM)["spec"]["volumeName"]
    path = api.get(f"/api/v1/persistentvolumes/{volume}")["spec"]["hostPath"]["path"]
    none = '--extra-vars={"kube_addons": []}'
    for options in (("--check", "--diff"), ()):
        log = scenario_directory / f"addons-{len(options)}.log"
        with PlaybookRun(inventory.path, "cluster.yml", log, none, *options) as run:
            outcome = run.wait(timeout=900)
            assert outcome.rc == 0, run.tail()
            assert "- apps/v1 Deployment kube-system/metrics-server" in run.text()
        there = {one["metadata"]["name"] for one in api.items("/apis/apps/v1/namespaces/kube-system/deployments")}
        assert ("metrics-server" in there) is bool(options)
    assert api.get(CLAIM)["status"]["phase"] == "Bound"
    contents = [remote.run(host, f"cat {path}/file").stdout.strip() for host in inventory.kubernetes_hosts]
    assert "kept" in contents
    path, _content = certificates_object("Certificate", "shop")  # of test_certificates.py
    assert api.get(path)["spec"]["secretName"] == "shop"
    api.apply(*certificates_object("Issuer", "nothing"))  # no leftover webhook blocks it
    if inventory.variable("kube_hardening"):
        assert certificate_of(inventory.kubernetes_hosts[-1], kubeconfig)
    else:
        with pytest.raises(OSError, match="certificate"):
            certificate_of(inventory.kubernetes_hosts[-1], kubeconfig)
    figure(f"add-ons were removed in {outcome.seconds:.0f} s")
