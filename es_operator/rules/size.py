"""How many nodes each workload shall have at this moment."""

from __future__ import annotations

from common.control.plan import Manifest
from es_operator.layout import Group
from es_operator.observation import MINIMUM_MASTERS, Observation
from es_operator.rules.bootstrap import initial_masters
from es_operator.rules.settings import quorum


def replicas_now(seen: Observation, group: Group) -> int:
    """The wanted number, or for now the present one: a node goes only after it was drained, by a step of its own.

    Masters are not added either while the first election is on (the list of those who may vote in it is frozen), nor,
    before 7.0, while too few masters would have to agree.
    """
    live = seen.live(group)
    if live is None:
        return max(group.count, _orphans(seen, group))
    if group.count <= live.replicas:
        return live.replicas if group.workload == "StatefulSet" else group.count
    if group.node_set.master and initial_masters(seen):
        return live.replicas
    if group.node_set.master and not enough_must_agree(seen, len(seen.layout.masters)):
        return live.replicas + _one_more(seen, group)
    return group.count


def replicas_seen(seen: Observation, workload: Manifest) -> int | None:
    """What `replicas_now` rests on, to be confirmed live. None where no node can hold anything yet, or ever."""
    if workload["kind"] != "StatefulSet" or not seen.cluster_uuid:
        return None
    live = seen.workload(workload["metadata"]["name"])
    return 0 if live is None else live.replicas


def _orphans(seen: Observation, group: Group) -> int:
    """Nodes whose StatefulSet was taken away without them: none of them may go because fewer are wanted meanwhile.

    A volume tells of one whose pod has ended since. It may also be that of a node which was taken away in due form,
    where such volumes are kept: then it counts only if no pod is left to tell.
    """
    if group.workload != "StatefulSet":
        return 0
    pods = [pod.name for pod in seen.pods if pod.group == group.name]
    volumes = [c.node for c in seen.claims if c.group == group.name and not c.waits and not c.terminating]
    kept = group.node_set.storage.when_scaled_down == "Retain"
    there = (pods or volumes) if kept else [*pods, *volumes]
    return max((int(name.rpartition("-")[2]) + 1 for name in there), default=0)


def enough_must_agree(seen: Observation, masters: int) -> bool:
    """Before 7.0: whether `minimum_master_nodes` already is a majority of so many masters."""
    settings = seen.cluster.settings if seen.cluster else {}
    return seen.has_voting_configuration or int(settings.get(MINIMUM_MASTERS, 0)) >= quorum(masters)


def _one_more(seen: Observation, group: Group) -> bool:
    """Before 7.0: whether the next master may be one of this group. A single one decides alone until there are two.

    None is there where a person scaled them all away.
    """
    lives = [(g, live.replicas) for g in seen.layout.groups if g.node_set.master and (live := seen.live(g)) is not None]
    growing = next(g for g, replicas in lives if replicas < g.count)
    there = len({*seen.masters_joined, *(g.node(i) for g, replicas in lives for i in range(replicas))})
    return group == growing and (there <= 1 or enough_must_agree(seen, there + 1))
