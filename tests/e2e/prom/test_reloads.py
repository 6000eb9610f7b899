"""A reload that fails in a real pod shows in the status until the cause is fixed."""

from __future__ import annotations

from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import Server

VALID = "- {job_name: extra, static_configs: [{targets: ['localhost:9090']}]}"
TYPO = "- {job_name: extra, scrape_intreval: 1s}"
MISSING_FILE = "- {job_name: extra, tls_config: {ca_file: /missing.crt}}"


def set_jobs(server: Server, text: str) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "jobs"}, "stringData": {"jobs": text}}
    server.cluster.apply(secret, server.namespace)


def until(server: Server, status: str, type_: str = "ReloadSucceeded") -> str:
    """Wait for the condition to have a status, and return its message."""

    def condition() -> dict[str, str]:
        conditions = server.resource().get("status", {}).get("conditions", ())
        return next((c for c in conditions if c["type"] == type_), {})

    eventually(lambda: State((found := condition()).get("status") == status, str(found)), 90, f"{type_} {status}")
    return condition()["message"]


def test_failed_reload_is_reported_until_it_is_fixed(server: Server) -> None:
    set_jobs(server, VALID)
    server.create(additionalScrapeConfigs={"name": "jobs", "key": "jobs"}, routePrefix="/prefix")
    server.wait()
    until(server, "True")

    set_jobs(server, TYPO)
    assert "scrape_intreval" in until(server, "False", "ConfigurationComplete")
    eventually(lambda: State("extra" in server.ask("/prefix/api/v1/scrape_pools")["scrapePools"], "no job"), 60)

    set_jobs(server, MISSING_FILE)
    command = until(server, "False").rpartition("kubectl ")[2]
    assert command == f"logs -n {server.namespace} prometheus-p-0 -c prometheus"
    assert "/missing.crt" in server.cluster.logs(server.namespace, "prometheus-p-0")

    set_jobs(server, VALID)
    until(server, "True")
    assert server.restarts() == 0
