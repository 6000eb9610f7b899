"""A reload that fails in a real pod shows in the status until the cause is fixed."""

from __future__ import annotations

from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import Server

VALID = "- {job_name: extra, static_configs: [{targets: ['localhost:9090']}]}"
INVALID = "- {job_name: extra, scrape_intreval: 1s}"


def set_jobs(server: Server, text: str) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "jobs"}, "stringData": {"jobs": text}}
    server.cluster.apply(secret, server.namespace)


def until_reload(server: Server, status: str) -> str:
    """Wait for the condition to have a status, and return its message."""

    def condition() -> dict[str, str]:
        conditions = server.resource().get("status", {}).get("conditions", ())
        return next((c for c in conditions if c["type"] == "ReloadSucceeded"), {})

    eventually(lambda: State((found := condition()).get("status") == status, str(found)), 90, f"reload {status}")
    return condition()["message"]


def test_failed_reload_is_reported_until_it_is_fixed(server: Server) -> None:
    set_jobs(server, VALID)
    server.create(additionalScrapeConfigs={"name": "jobs", "key": "jobs"}, routePrefix="/prefix")
    server.wait()
    until_reload(server, "True")

    set_jobs(server, INVALID)
    command = until_reload(server, "False").rpartition("kubectl ")[2]
    assert command == f"logs -n {server.namespace} prometheus-p-0 -c prometheus"
    assert "scrape_intreval" in server.cluster.logs(server.namespace, "prometheus-p-0")

    set_jobs(server, VALID)
    until_reload(server, "True")
    assert server.restarts() == 0
