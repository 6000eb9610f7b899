"""Delete unused files and shards, and make the kubelets refresh changed files."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.control.plan import Delete, Step
from common.kube.resource import STATEFUL_SET
from common.workload.volume_refresh import schedule_refreshes
from prom_operator.server.objects.manifests import Manifest
from prom_operator.server.observation.calls import RefreshPods
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.rollout import has_desired_template


def delete_unused(
    observed: Workload, mounted: set[tuple[str, str]], stateful_sets: Sequence[Manifest]
) -> Iterator[Step]:
    """Delete surplus shards, and files that no pod mounts any longer.

    Files stay until every pod has the desired template, because an older pod needs them to restart. A retained shard
    keeps its template, so it keeps the files too.
    """
    extra = [shard for shard in observed.shards if shard.number >= observed.shard_count]
    if extra and observed.retains_shards:
        return
    for shard in extra:
        delete = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, observed.meta.namespace, shard.name, shard.uid)
        yield Step(delete, f"Deleting surplus shard {shard.name}: spec.shards is {observed.shard_count}")
    if not has_desired_template(observed, stateful_sets) or not observed.replaced:
        return
    for item in observed.owned:
        if (item.kind, item.name) not in mounted:
            delete = Delete(item.api_version, item.kind, observed.meta.namespace, item.name, item.uid)
            yield Step(delete, f"Deleting unused {item.kind} {item.name}")


def refresh_pods(observed: Workload, digest: str) -> tuple[list[Step], float | None]:
    """Return the steps that refresh the pods' files, whose digest is `digest`, and the delay until the next ones."""
    due, later = schedule_refreshes(
        ((pod.name, pod.uid, pod.last_refresh) for pod in observed.pods), digest, observed.now
    )
    why = "Refreshing the configuration that the pods mount"
    steps = [Step(RefreshPods(tuple(pods), refresh), why, quiet=True) for refresh, pods in due.items()]
    return steps, min(later, default=None)
