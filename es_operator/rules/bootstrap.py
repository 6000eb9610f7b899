"""The first start of a brand-new cluster, which happens once."""

from __future__ import annotations

from common.control.plan import Condition, Plan, Reason, Step
from es_operator.calls import GiveUpMasters
from es_operator.observation import Claim, Observation, Pod, Record, Workload
from es_operator.rules.heal import hangs
from es_operator.rules.outcome import listed, wait
from es_operator.rules.upgrade import release

FIRST_POD = 5.0
"""Seconds within which a StatefulSet makes a pod after its claim. None that ran before, were it for a moment, can have
ended and been made anew by then: a JVM takes as long to begin."""
ELECTED_WITHIN = 30.0  # seconds after masters are ready, where all goes well
FORMING_LOOK = 3.0  # seconds; a formed cluster changes no object, so nothing but looking tells


def initial_masters(seen: Observation) -> tuple[str, ...]:
    """The nodes that may form a new cluster; none unless this is the first start of a brand-new one.

    With `cluster.initial_master_nodes` set, a node with an empty volume forms a second cluster as soon as it sees a
    majority of the list: two halves that both take writes. So the list is frozen in the ConfigMap before the first pod
    exists, and is taken out when the cluster's UUID is known; a node that joins, or comes back, never has it.
    Volumes that are there already hold a cluster's state, which needs no list: then none is made.
    Source: Elasticsearch, "Bootstrapping a cluster".
    """
    if seen.version is None or not seen.version.has_voting_configuration:
        return ()
    if seen.cluster_uuid:
        return first_to_vote(seen)
    if seen.record is not None:
        left = _listed_in_vain(seen) and not _sets_and_pods(seen, seen.record.initial_masters)
        return seen.layout.masters if left else seen.record.initial_masters or _listed_late(seen, seen.record)
    if seen.workloads or seen.claims:
        return ()
    return seen.layout.masters


def witnesses(seen: Observation) -> tuple[Pod, ...]:
    """The first masters that have long been without an elected one: each is asked whether it ever was in a cluster.

    One may have formed and lost its majority between two looks. Were the list kept, a master that loses its volume
    could form a second one with a master that never ran.
    """
    names = seen.record.initial_masters if seen.record is not None and not seen.cluster_uuid else ()
    return tuple(p for p in seen.pods if p.name in names and p.ready and seen.now - p.ready_since >= ELECTED_WITHIN)


def _listed_late(seen: Observation, record: Record) -> tuple[str, ...]:
    """The masters of a new cluster that was asked for as one of 6, which has no list, until its version was changed.

    Those that are there, since none is added while they elect the first. None once a node ran, or over older volumes.
    """
    if record.version is not None or seen.around.kept_volumes or any(p.started for p in seen.pods):
        return ()
    began_as_6 = any(w.version is not None and not w.version.has_voting_configuration for w in seen.workloads)
    if (seen.workloads or seen.claims) and not began_as_6:
        return ()  # imported volumes are younger than the resource, and hold a cluster all the same
    there = {w.node(i) for w in seen.workloads for i in range(w.replicas)}
    return tuple(name for name in seen.layout.masters if name in there) or seen.layout.masters


def list_anew(seen: Observation) -> Plan | None:
    """Take masters away that never ran and are not wanted any more, before others are listed in their place.

    A zone without a machine is mended by naming another one, and the masters there have other names. Masters that are
    just starting are left to it: their volumes may come after all, and then nobody could tell that none ran.
    """
    listed_so_far = seen.record.initial_masters if seen.record is not None else ()
    there = _sets_and_pods(seen, listed_so_far) if _listed_in_vain(seen) else []
    if not there:
        return None
    if any(isinstance(p, Pod) and not (p.trouble or p.leaving or hangs(seen, p)) for p in there):
        return wait("Forming", "the first masters may yet start, though others are wanted now", FORMING_LOOK)
    why = "no master ever ran, and others are wanted now"
    sets = [w for w in there if isinstance(w, Workload) and not w.leaving]
    steps = tuple(Step(GiveUpMasters(w.name, w.uid, w.resource_version), why) for w in sets)
    return Plan(steps, reasons=(Reason("Forming", why),), look_again=FORMING_LOOK)


def _listed_in_vain(seen: Observation) -> bool:
    """Whether masters that may form the cluster are not wanted any more, and none of all on the list ever ran.

    One that ran has a volume: then it may have formed a cluster of which nobody knows yet. But some StorageClasses give
    volumes at once, to pods that never find a place.
    """
    names = set(seen.record.initial_masters) if seen.record is not None else set()
    if seen.cluster_uuid or names <= set(seen.layout.masters):
        return False
    return not any(p.started for p in seen.pods if p.name in names) and not any(
        not c.waits and not _is_blank(seen, c) for c in seen.claims if c.node in names
    )


def _is_blank(seen: Observation, claim: Claim) -> bool:
    """Whether nothing ever ran on a volume: the first pod that it was made for is there, and waits; or it was then."""
    pod = seen.pod(claim.node)
    if pod is None:
        return seen.record is not None and claim.node in seen.record.given_up
    return not pod.started and pod.created - claim.created <= FIRST_POD


def given_up(seen: Observation) -> tuple[str, ...]:
    """The first masters, while they make room for others: none ever ran."""
    listed_so_far = seen.record.initial_masters if seen.record is not None else ()
    return listed_so_far if _listed_in_vain(seen) and initial_masters(seen) == listed_so_far else ()


def _sets_and_pods(seen: Observation, names: tuple[str, ...]) -> list[Workload | Pod]:
    """What there is of these nodes."""
    sets = [w for w in seen.workloads if not {w.node(i) for i in range(w.replicas)}.isdisjoint(names)]
    return [*sets, *(p for p in seen.pods if p.name in names)]


def first_to_vote(seen: Observation) -> tuple[str, ...]:
    """The masters of a cluster of 6 that is going to 7, where there are too few of them to work it out themselves.

    6 has no voting configuration. Of three masters the two that were upgraded first agree on one as soon as the last
    old one is gone; one or two start anew with nobody to remember the cluster, and never elect anyone without the list.
    It stands in the record together with the UUID until a master of 7 is elected.
    Source: Elasticsearch, DiscoveryUpgradeService and "Full cluster restart upgrade" from 6.x; ECK #5398.
    """
    masters = seen.layout.masters
    noted = seen.record is not None and bool(seen.record.initial_masters) and bool(seen.record.cluster_uuid)
    if seen.cluster is not None and seen.cluster.formed:
        noted = not seen.has_voting_configuration and release(seen).version.has_voting_configuration
    return masters if noted and len(masters) <= 2 else ()


def former_goes(seen: Observation) -> Plan | None:
    """Wait for what goes with a deleted cluster of this name.

    Its volumes would be taken for such as stay, and its record for ours: with either, no node may form a cluster.
    """
    if not seen.around.former:
        return None
    why = Reason("FormerClusterGoes", f"{listed(seen.around.former)} of a deleted cluster of this name is about to go")
    return Plan(
        conditions=(Condition("Available", "False", why.code, why.message),), reasons=(why,), look_again=FORMING_LOOK
    )


def form(seen: Observation) -> Plan | None:
    """Wait until a master is elected for the first time; what runs is left alone meanwhile."""
    if seen.cluster is None or seen.cluster.formed or seen.cluster_uuid:
        return None
    if not initial_masters(seen) and seen.version is not None and seen.version.has_voting_configuration:
        return wait(
            "NothingToFormFrom",
            "the nodes run but hold no cluster, and this is not its first start: if the volume claims of a former "
            "cluster of this name hold nothing of value, delete the cluster with its claims and create it anew",
            FORMING_LOOK * 10,
        )
    return wait("Forming", "the masters have not elected one of them yet", FORMING_LOOK)
