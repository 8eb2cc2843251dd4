"""A job's disposable host, and a user's setup for it: installed archive, sample ansible.cfg, known host key."""

import argparse
import json
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Mapping
from pathlib import Path

import yaml

from tools import artefact

HERE = Path(__file__).resolve().parent
USER = "quorum-ci"


class JobError(Exception):
    """A step of a job failed."""


def parser(description: str | None) -> argparse.ArgumentParser:
    """Return a parser with the options that all jobs have."""
    result = argparse.ArgumentParser(description=description)
    result.add_argument("--container", help="a running container to take over; by default, the GitHub-hosted runner")
    result.add_argument("--engine", choices=("docker", "podman"), default="docker", help="what runs that container")
    result.add_argument("--variables", type=Path, help="a YAML file with further inventory variables")
    return result


def root_command(container: str | None, engine: str, environment: Mapping[str, str]) -> list[str]:
    """Return the prefix that runs a command as root on the host. This machine qualifies only if it is disposable."""
    if container:
        return [engine, "exec", "--interactive", container]
    if environment.get("RUNNER_ENVIRONMENT") != "github-hosted" or "ACT" in environment:  # act imitates a runner
        raise JobError(
            "This job replaces the packages and deletes the container data of its host, and this machine is not a "
            "GitHub-hosted runner. Nothing was changed. To try the job in the lab: make test-molecule-workflows"
        )
    return ["sudo", "--non-interactive"]


class Host:
    """Reached through the container engine or sudo for preparation, and through SSH for playbooks."""

    def __init__(self, job: str, options: argparse.Namespace) -> None:
        self._as_root = root_command(options.container, options.engine, os.environ)
        self.variables = (options.variables and yaml.safe_load(options.variables.read_bytes())) or {}
        self.directory = artefact.BUILD / job
        self.inventory = self.directory / "inventory.yml"

    def run(self, *argv: str, stdin: str = "") -> str:
        """Return the output of a command that must succeed."""
        done = subprocess.run([*self._as_root, *argv], input=stdin, capture_output=True, text=True, check=False)
        if done.returncode:
            raise JobError(f"{shlex.join(argv)} exited with {done.returncode}: {done.stderr.strip()[-1000:]}")
        return done.stdout

    def script(self, name: str, *arguments: str) -> str:
        """Run a script of this directory on the host."""
        return self.run("sh", "-c", 'exec sh -c "$(cat)" "$0" "$@"', name, *arguments, stdin=(HERE / name).read_text())

    def prepare(self, *packages: str) -> None:
        """Install these packages and an SSH login on the host, and the collection and an inventory here."""
        shutil.rmtree(self.directory, ignore_errors=True)  # it exists only in a rerun
        self.directory.mkdir(mode=0o700, parents=True)
        key, known_hosts = self.directory / "key", self.directory / "known_hosts"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
        entry = self.script("enable_ssh.sh", USER, key.with_suffix(".pub").read_text(), *packages).splitlines()[-1]
        known_hosts.write_text(f"{entry}\n")
        connection = {
            "ansible_host": entry.split()[0],
            "ansible_user": USER,
            "ansible_ssh_private_key_file": str(key),
            "ansible_ssh_common_args": shlex.join(["-o", f"UserKnownHostsFile={known_hosts}"]),
        }
        groups = {"kube_control_plane": {"hosts": {"node1": connection}}, "kube_node": {"hosts": {"node1": {}}}}
        self.inventory.write_text(yaml.safe_dump({"all": {"vars": self.variables}, **groups}))
        artefact.install(artefact.build())
        shutil.copy(artefact.COLLECTION / "inventory/sample/ansible.cfg", self.directory)

    def play(self, playbook: str, **variables: object) -> str:
        """Run a playbook that must succeed. Print and return its output."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
        environment.update(ANSIBLE_COLLECTIONS_PATH=str(artefact.INSTALLED), ANSIBLE_STDOUT_CALLBACK="default")
        argv = ["ansible-playbook", "-i", str(self.inventory), playbook, "-e", json.dumps(variables)]
        print(shlex.join(argv), flush=True)
        output = ""
        with subprocess.Popen(
            argv, cwd=self.directory, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True
        ) as process:
            for line in process.stdout or ():
                print(line, end="", flush=True)
                output += line
        if process.returncode:
            raise JobError(f"{playbook} exited with {process.returncode}")
        return output


def run_job(main: Callable[[], None]) -> None:
    """Exit with a message instead of a traceback if the job fails."""
    try:
        main()
    except (JobError, OSError, subprocess.CalledProcessError, yaml.YAMLError) as error:
        sys.exit(str(error))
