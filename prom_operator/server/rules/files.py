"""Files that pods mount: those that are surplus go, and the kubelets hear of new ones."""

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
    """Shards above the wanted number, and files that no pod mounts any more.

    Files wait until every pod is of the wanted template: an older one that restarts would look for them in vain.
    A retained shard keeps its template, so it keeps the files too.
    """
    extra = [shard for shard in observed.shards if shard.number >= observed.shard_count]
    if extra and observed.retains_shards:
        return
    for shard in extra:
        delete = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, observed.meta.namespace, shard.name, shard.uid)
        yield Step(delete, f"{observed.shard_count} shards are wanted")
    if not has_desired_template(observed, stateful_sets) or not observed.replaced:
        return
    for item in observed.owned:
        if (item.kind, item.name) not in mounted:
            yield Step(
                Delete(item.api_version, item.kind, observed.meta.namespace, item.name, item.uid), "no longer used"
            )


def refresh_pods(observed: Workload, digest: str) -> tuple[list[Step], float | None]:
    """Tell the pods of new files, and when to look again for telling them once more. `digest` is of all their files."""
    due, later = schedule_refreshes(((pod.name, pod.uid, pod.told) for pod in observed.pods), digest, observed.now)
    why = "let the kubelets fetch the configuration now"
    steps = [Step(RefreshPods(tuple(pods), refresh), why, quiet=True) for refresh, pods in due.items()]
    return steps, min(later, default=None)
