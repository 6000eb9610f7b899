"""A real Prometheus on loopback that scrapes itself every second."""

from __future__ import annotations

import json
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

from deploy.local.releases import binaries
from tests.support.ports import free_port
from tests.support.servers import Process
from tests.support.versions import PROMETHEUS_VERSION

CONFIGURATION = """
global: {scrape_interval: 1s}
scrape_configs:
  - job_name: itself
    static_configs: [{targets: ["127.0.0.1:PORT"]}]
"""
LATE_SAMPLES = "storage: {tsdb: {out_of_order_time_window: 1d}}\n"


class Prometheus(Process):
    """One server. Without `scrapes`, it only serves its existing data.

    With `receives`, it accepts remote writes, including those that are up to a day late.
    """

    def __init__(self, folder: Path, *, scrapes: bool = True, admin: bool = False, receives: bool = False) -> None:
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.data = folder / "data"
        self.data.mkdir(parents=True, exist_ok=True)
        file = folder / "prometheus.yaml"
        scraping = CONFIGURATION.replace("PORT", str(port)) if scrapes else "global: {}\n"
        file.write_text(scraping + (LATE_SAMPLES if receives else ""))
        server = binaries("prometheus", PROMETHEUS_VERSION) / "prometheus"
        words = [
            str(server), f"--config.file={file}", f"--storage.tsdb.path={self.data}",
            f"--web.listen-address=127.0.0.1:{port}", *(["--web.enable-admin-api"] if admin else []),
            *(["--web.enable-remote-write-receiver"] if receives else []),
        ]  # fmt: skip
        super().__init__(words, port, folder / "prometheus.log")

    def samples(self, until: float, expression: str = '{job="itself"}') -> dict[str, list[Any]]:
        """Every sample of the last ten minutes before a time, by series."""
        query = urllib.parse.urlencode({"query": f"{expression}[10m]", "time": str(until)})
        with urllib.request.urlopen(f"{self.url}/api/v1/query?{query}", timeout=20) as answer:
            found = json.load(answer)["data"]["result"]
        return {json.dumps(item["metric"], sort_keys=True): item["values"] for item in found}
