# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Clusters of one name that share a directory or a repository leave each other's backups alone."""

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backups, remote_backups, restic, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import authorities, x509
from ansible_collections.quorum.kubernetes.tests.unit.backup.test_restic import REPOSITORY, FakeRunner, Result
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_cluster_restore import certificate

OWN = authorities.State({"ca": "ca"}, related=["ca", "retired"], etcd=["etcd"])


def archive(path, manifest, secrets=""):
    files = {backups.MANIFEST: json.dumps(manifest), backups.SEALED: secrets}
    for name, text in files.items():
        (path.parent / name).write_text(text)
    backups.bundle(str(path), {name: str(path.parent / name) for name in files})


@pytest.mark.parametrize(
    "manifests",
    [
        [{"cas": [one]} for one in ("other", "retired", "ca", "other")],
        [{"etcd_ca": one} for one in ("other", "retired", "etcd", "other")],
    ],
)
def test_retention_neither_deletes_nor_counts_the_files_of_another_cluster(tmp_path, manifests):
    for day, manifest in enumerate(manifests, 1):
        archive(tmp_path / f"k-2020010{day}T000000Z.tar", manifest)
    assert backups.prune(str(tmp_path), "k", 1, among=backups.own_files(str(tmp_path), OWN)) == [
        "k-20200102T000000Z.tar"
    ]


def test_an_older_backup_is_identified_by_its_encrypted_ca(tmp_path):
    pems = {name: certificate(tmp_path / name) for name in ("own", "other")}
    for name in (*pems, "locked"):
        archive(tmp_path / f"{name}.tar", {}, name)

    def unseal(name):
        if name == "locked":
            raise QuorumError("E2351", "wrong passphrase", "")
        return sealed.with_texts(sealed.pack([]), {backups.CA_CERTIFICATE: pems[name]})

    own = authorities.State(OWN.hashes, related=x509.ca_cert_hashes(pems["own"]))
    assert backups.own_files(str(tmp_path), own, unseal) == ["own.tar"]


def test_latest_is_never_a_guess_between_clusters():
    own, other = (remote_backups.Entry(1, ca, "backup", "cp1", "/a", f"ca={ca}") for ca in ("retired", "other"))
    assert remote_backups.select([own, other], "latest", OWN.related) == own
    assert remote_backups.select([own], "latest") == remote_backups.select([own, other], "ret") == own
    with pytest.raises(QuorumError, match="E2370"):
        remote_backups.select([own, other], "latest")


@pytest.mark.parametrize("cas", [OWN.related, []])
def test_the_retention_policy_applies_only_to_own_tags(cas):
    runner = FakeRunner().on("forget", Result(0)).on("snapshots", Result(0, "[]"))
    repository = restic.Repository(REPOSITORY.url, REPOSITORY.password, keep={"last": 1})
    remote_backups.apply_retention(restic.Restic(runner, repository), "k", cas)
    tags = [[word for word in line.split() if word.startswith("--tag")] for line in runner.lines() if "forget" in line]
    assert tags == ([[f"--tag=quorum.kubernetes,cluster=k,ca={one}" for one in cas]] if cas else [])
