"""Files that pods mount: those that are surplus go, and the kubelets hear of new ones."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.control.plan import Delete, Step
from common.kube.resource import STATEFUL_SET
from common.workload.told import Told, upcoming
from prom_operator.calls import RefreshPods
from prom_operator.rules.roll import Manifest, rolled
from prom_operator.servers.seen import ServersSeen


def surplus(seen: ServersSeen, mounted: set[tuple[str, str]], stateful_sets: Sequence[Manifest]) -> Iterator[Step]:
    """Shards above the wanted number, and files that no pod mounts any more.

    Files wait until every pod is of the wanted template: an older one that restarts would look for them in vain.
    A retained shard keeps its template, so it keeps the files too.
    """
    extra = [shard for shard in seen.shards if shard.number >= seen.shard_count]
    if extra and seen.retains_shards:
        return
    for shard in extra:
        delete = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, seen.meta.namespace, shard.name, shard.uid)
        yield Step(delete, f"{seen.shard_count} shards are wanted")
    if not rolled(seen, stateful_sets) or not seen.replaced:
        return
    for one in seen.owned:
        if (one.kind, one.name) not in mounted:
            yield Step(Delete(one.api_version, one.kind, seen.meta.namespace, one.name, one.uid), "no longer used")


def refresh(seen: ServersSeen, digest: str) -> tuple[list[Step], float | None]:
    """Tell the pods of new files, and when to look again for telling them once more. `digest` is of all their files."""
    now: dict[Told, list[tuple[str, str]]] = {}
    later: list[float] = []
    for pod in seen.pods:
        told, seconds = upcoming(pod.told, digest, seen.now)
        if told is not None and seconds <= 0:
            now.setdefault(told, []).append((pod.name, pod.uid))
            _, seconds = upcoming(told, digest, seen.now)
            later.append(seconds)
        elif told is not None:
            later.append(seconds)
    why = "let the kubelets fetch the configuration now"
    steps = [Step(RefreshPods(tuple(pods), told), why, quiet=True) for told, pods in now.items()]
    return steps, min(later, default=None)
