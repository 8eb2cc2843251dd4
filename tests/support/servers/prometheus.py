# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Debian's Prometheus, unpacked and run on this machine."""

from __future__ import annotations

import contextlib
import http.client
import json
import socket
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path


class Prometheus:
    def __init__(self, directory: Path) -> None:
        self._directory = directory
        subprocess.run(["apt-get", "download", "prometheus"], cwd=directory, check=True)
        subprocess.run(["apt-get", "download", "promtool"], cwd=directory, check=False)  # separate since Debian 13
        for package in directory.glob("*.deb"):
            subprocess.run(["dpkg-deb", "--extract", package, directory], check=True)
        with socket.create_server(("127.0.0.1", 0)) as unused:
            self._port = unused.getsockname()[1]

    def accepts(self, metrics: str) -> bool:
        """Whether promtool parses and lints the text without complaint."""
        command = [str(self._directory / "usr/bin/promtool"), "check", "metrics"]
        return subprocess.run(command, input=metrics, text=True, check=False).returncode == 0

    @contextlib.contextmanager
    def scraping(self, jobs: Sequence[Mapping[str, object]]) -> Iterator[None]:
        config = {"global": {"scrape_interval": "5s"}, "scrape_configs": jobs}
        (self._directory / "prometheus.yml").write_text(json.dumps(config))
        command = [str(self._directory / "usr/bin/prometheus"), "--config.file=prometheus.yml", "--log.level=warn"]
        command += ["--storage.tsdb.path=data", f"--web.listen-address=127.0.0.1:{self._port}"]
        with subprocess.Popen(command, cwd=self._directory) as process:
            try:
                yield
            finally:
                process.kill()

    def missing(self, count: int) -> str:
        """Why fewer than `count` targets are up; "" if all are."""
        try:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self._port, timeout=10)) as connection:
                connection.request("GET", "/api/v1/targets")
                targets = json.load(connection.getresponse())["data"]["activeTargets"]
        except (OSError, ValueError) as error:
            return f"Prometheus is not ready: {error}"
        down = {one["scrapeUrl"]: one["lastError"] for one in targets if one["health"] != "up"}
        return f"{len(targets)} targets, down: {down}" if down or len(targets) != count else ""
