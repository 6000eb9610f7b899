"""Reads one cluster with its pods, volumes, snapshots, restores and rehearsals."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import TYPE_CHECKING

from common.cli.clusters import is_ready
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.cli.features.status import Facts, known_facts, status_module
from common.cli.features.values import mappings, value
from common.cli.status.auxiliary import read_configurations, read_users
from common.cli.status.causes import claim_names, pod_status
from common.cli.status.crashes import find_crashes
from common.cli.status.liveness import Leases
from common.cli.status.overview import Data, Reader, Workload, summarize
from common.cli.status.rehearsals import current_rehearsals, is_unfinished
from common.kube.errors import ApiError
from common.kube.resource import PVC, Resource

if TYPE_CHECKING:
    from common.cli.api import Api, Object


@dataclass(frozen=True)
class Live:
    """What the pods answered, or why they did not."""

    facts: Facts
    problem: str = ""


def ask_pods(api: Api, cluster: Cluster, running: Sequence[Object]) -> Live:
    """Ask the application for the facts that its status lacks. A failure only leaves them out."""
    try:
        return Live(status_module(cluster).live_facts(api, cluster, running))
    except (ApiError, CommandError) as error:
        message = error.message if isinstance(error, ApiError) else str(error)
    denied = re.search(r'is forbidden: .* cannot (\w+) resource "([^"]+)"', message)
    return Live(Facts(), f"you may not {denied[1]} {denied[2]}" if denied else message)


def describe(api: Api, cluster: Cluster, ask: Callable[[Api, Cluster, Sequence[Object]], Live] = ask_pods) -> Data:
    """Return what `triad status NAME` shows, as plain data."""
    reader = Reader(api, cluster.namespace)
    module = status_module(cluster)

    def runs(resource: Resource) -> list[Object]:
        found = reader.list_(resource) if cluster.kind.resource.kind in module.BACKUP_KINDS else None
        return [run for run in found or () if cluster.application.cluster_of(run) == cluster.name]

    with ThreadPoolExecutor() as pool:
        claims = pool.submit(reader.list_, PVC)  # those of other tools have no labels of ours
        snapshots, restores = (
            pool.submit(runs, r) for r in (cluster.application.snapshot, cluster.application.restore)
        )
        rehearsals = pool.submit(_rehearsals, api, cluster, reader, runs)
        listed = reader.members(cluster)
    pods = listed or []
    running = [pod for pod in pods if pod["status"].get("phase") == "Running"]
    facts = module.facts(cluster, pods)
    live = ask(api, cluster, running) if running else Live(Facts())
    by_name = {pod["metadata"]["name"]: pod for pod in pods}
    capacities = {c["metadata"]["name"]: value(c, str, "status", "capacity", "storage") for c in claims.result() or ()}
    members = [
        {
            "name": name,
            **(_pod_data(by_name[name], capacities) if name in by_name else {"pod": "Missing" if pods else ""}),
            **facts.members.get(name, {}),
            **live.facts.members.get(name, {}),
        }
        for name in sorted({*by_name, *facts.members}, key=_ordinal_order)
    ]
    workload = Workload(sum(map(is_ready, pods)), next(iter(pods), None))
    users, unlisted_users = read_users(api, cluster)
    configurations, unlisted_configurations = read_configurations(api, cluster)
    details = {
        "users": users,
        "configurations": configurations,
        "certificatesExpire": value(cluster.object, str, "status", "certificatesExpire"),
        "restores": [_restore_data(run) for run in restores.result() if is_unfinished(run)],
        "rehearsals": rehearsals.result(),
        **facts.cluster,
        **live.facts.cluster,
        "liveDataProblem": live.problem,
    }
    leases = Leases(api)
    crashes = find_crashes(pods, api.now())
    return {
        **summarize(cluster, None if listed is None else workload, snapshots.result(), crashes, leases.state(cluster)),
        **known_facts(details),
        "members": list(map(known_facts, members)),
        "forbidden": [*sorted(reader.forbidden), *unlisted_users, *unlisted_configurations, *leases.forbidden],
    }


def _ordinal_order(name: str) -> tuple[str, int, str]:
    stateful_set, _, ordinal = name.rpartition("-")
    return stateful_set, len(ordinal), ordinal


def _pod_data(pod: Object, capacities: dict[str, str]) -> Data:
    volumes = [capacities[name] for name in claim_names(pod) if name in capacities]
    return {
        "pod": pod_status(pod),
        "restarts": sum(container["restartCount"] for container in mappings(pod, "status", "containerStatuses")),
        "node": value(pod, str, "spec", "nodeName"),
        "volume": ",".join(filter(None, volumes)) if claim_names(pod) else "ephemeral",
    }


def _rehearsals(api: Api, cluster: Cluster, reader: Reader, runs: Callable[[Resource], list[Object]]) -> list[Data]:
    kind = cluster.application.rehearsal
    if kind is None:
        return []
    found = runs(kind.resource)
    if kind.resource.qualified_name in reader.forbidden and kind.resource.plural not in api.served(kind.resource):
        reader.forbidden.remove(kind.resource.qualified_name)  # without its CRD, nobody has rights to a kind
    return current_rehearsals(found)


def _restore_data(run: Object) -> Data:
    fields = {name: value(run, str, "status", name) for name in ("phase", "progress", "message")}
    return known_facts({"name": run["metadata"]["name"], **fields})
