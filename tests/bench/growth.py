"""How the time and the operator's memory grow with ten times the users or indices of one cluster."""

import urllib.request
from contextlib import ExitStack
from functools import partial

from common.limits.metrics import parse_samples
from deploy.install.operators import operators
from tests.bench.timing import medians, until
from tests.e2e.recreation.application import V1
from tests.e2e.recreation.backup import delete_namespace
from tests.e2e.recreation.programs import NAME

USERS = {"few": 20, "many": 200}
"""A cluster takes no more."""
TEAMS = 4
INDICES = {"few": 50, "many": 500}
COMMAND_ROUNDS = 3
METRICS_PORT = 8080
PERMISSIONS = {
    "EtcdUser": lambda name: {"permissions": [{"key": f"/{name}", "prefix": True}]},
    "ElasticsearchUser": lambda name: {"indices": [{"names": [f"{name}*"], "privileges": ["read", "write"]}]},
}


def users(managed):
    """Time each number of users from none, until all can log in."""
    kind = managed.application.kind.replace("Cluster", "User")
    teams = [f"{managed.namespace}-{number}" for number in range(TEAMS)]
    managed.create()
    managed.edit({"auth": {"allowedNamespaces": [{"name": team} | PERMISSIONS[kind]("u") for team in teams]}})
    figures = {}
    for size, count in USERS.items():
        with ExitStack() as stack:
            for team in teams:
                managed.cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": team}})
                stack.callback(delete_namespace, managed.cluster, team)
            managed.await_rest()
            figures[f"{size}_s"] = managed.timed(f"{count} users", partial(_add_users, managed, kind, teams, count))
            figures[f"{size}_mb"] = _operator_memory_mb(managed)
    return figures


def _add_users(managed, kind, teams, count):
    for number in range(count):
        name = f"u{number}"
        spec = {"clusterName": NAME, "clusterNamespace": managed.namespace} | PERMISSIONS[kind](name)
        manifest = {"apiVersion": V1, "kind": kind, "metadata": {"name": name}, "spec": spec}
        managed.cluster.apply(manifest, teams[number % TEAMS])

    def is_ready(number):
        user = managed.cluster.get(V1, kind, teams[number % TEAMS], f"u{number}")
        conditions = user.get("status", {}).get("conditions", ())
        return any(one["type"] == "Ready" and one["status"] == "True" for one in conditions)

    for number in range(count):
        until(partial(is_ready, number), f"user {number}")


def indices(managed):
    """Each index has one document, and is new to the snapshot."""
    managed.create()
    figures = {}
    for size, count in INDICES.items():
        client = managed.program.client()
        for number in range(count):
            client.ask("PUT", f"/{size}-{number}", {"settings": {"number_of_replicas": 0}}, timeout=60)
            client.ask("POST", f"/{size}-{number}/_doc", {"number": number})
        managed.await_rest()
        status = medians(COMMAND_ROUNDS, status=partial(managed.triad, "status", NAME))["status"]
        backup = managed.timed("backup", partial(managed.triad, "backup", NAME))
        recovery = managed.recover()
        client = managed.program.client()
        if client.ask("GET", f"/{size}-*/_count", timeout=60)["count"] != count:
            raise RuntimeError("The recovered cluster lacks an index")
        for number in range(count):
            client.ask("DELETE", f"/{size}-{number}", timeout=60)
        found = {"status_s": status, "backup_s": backup, "recovery_s": recovery, "mb": _operator_memory_mb(managed)}
        figures |= {f"{size}_{name}": value for name, value in found.items()}
    return figures


def _operator_memory_mb(managed):
    (installation,) = (one for one in operators() if one.deployment == managed.application.operator)
    (pod,) = installation.pods(managed.cluster)
    with urllib.request.urlopen(f"http://{pod['status']['podIP']}:{METRICS_PORT}/metrics", timeout=10) as response:
        (sample,) = parse_samples(response.read(), ["process_resident_memory_bytes"], limit=None)
    return round(sample.value / 2**20)
