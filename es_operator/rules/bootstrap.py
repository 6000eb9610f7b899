"""The first start of a brand-new cluster, which happens once."""

from __future__ import annotations

from typing import Any

from common.control.outcome import format_names, wait
from common.control.plan import Condition, Plan, Reason, Step
from es_operator.objects.config_map import config_map
from es_operator.observation.calls import GiveUpMasters
from es_operator.observation.cluster import Observation
from es_operator.observation.state import ClusterRecord
from es_operator.observation.upgrade import Release
from es_operator.observation.workloads import Pod, Pvc, Workload
from es_operator.rules.remediation import is_stuck_pending
from es_operator.rules.upgrade import target_release

FIRST_POD_DELAY_SECONDS = 5.0
"""Seconds within which a StatefulSet makes a pod after its claim. None that ran before, were it for a moment, can have
ended and been made anew by then: a JVM takes as long to begin."""
ELECTION_TIMEOUT_SECONDS = 30.0  # seconds after masters are ready, where all goes well
BOOTSTRAP_POLL_SECONDS = 3.0  # a formed cluster changes no object, so nothing but looking tells


def initial_masters(observed: Observation) -> tuple[str, ...]:
    """The nodes that may form a new cluster; none unless this is the first start of a brand-new one.

    With `cluster.initial_master_nodes` set, a node with an empty volume forms a second cluster as soon as it sees a
    majority of the list: two halves that both take writes. So the list is frozen in the ConfigMap before the first pod
    exists, and is taken out when the cluster's UUID is known; a node that joins, or comes back, never has it.
    Volumes that are there already hold a cluster's state, which needs no list: then none is made.
    Source: Elasticsearch, "Bootstrapping a cluster".
    """
    if observed.version is None or not observed.version.has_voting_configuration:
        return ()
    if observed.cluster_uuid:
        return zen2_upgrade_masters(observed)
    if observed.record is not None:
        left = _initial_masters_obsolete(observed) and not _workloads_and_pods(
            observed, observed.record.initial_masters
        )
        return (
            observed.layout.masters
            if left
            else observed.record.initial_masters or _late_initial_masters(observed, observed.record)
        )
    if observed.workloads or observed.claims:
        return ()
    return observed.layout.masters


def masters_to_query_for_uuid(observed: Observation) -> tuple[Pod, ...]:
    """The first masters that have long been without an elected one: each is asked whether it ever was in a cluster.

    One may have formed and lost its majority between two looks. Were the list kept, a master that loses its volume
    could form a second one with a master that never ran.
    """
    names = observed.record.initial_masters if observed.record is not None and not observed.cluster_uuid else ()
    return tuple(
        p
        for p in observed.pods
        if p.name in names and p.ready and observed.now - p.ready_since >= ELECTION_TIMEOUT_SECONDS
    )


def _late_initial_masters(observed: Observation, record: ClusterRecord) -> tuple[str, ...]:
    """The masters of a new cluster that was asked for as one of 6, which has no list, until its version was changed.

    Those that are there, since none is added while they elect the first. None once a node ran, or over older volumes.
    """
    if record.version is not None or observed.around.has_retained_volumes or any(p.started for p in observed.pods):
        return ()
    began_as_6 = any(w.version is not None and not w.version.has_voting_configuration for w in observed.workloads)
    if (observed.workloads or observed.claims) and not began_as_6:
        return ()  # imported volumes are younger than the resource, and hold a cluster all the same
    present = {w.node(i) for w in observed.workloads for i in range(w.replicas)}
    return tuple(name for name in observed.layout.masters if name in present) or observed.layout.masters


def replace_initial_masters(observed: Observation) -> Plan | None:
    """Take masters away that never ran and are not wanted any more, before others are listed in their place.

    A zone without a machine is mended by naming another one, and the masters there have other names. Masters that are
    just starting are left to it: their volumes may come after all, and then nobody could tell that none ran.
    """
    listed_so_far = observed.record.initial_masters if observed.record is not None else ()
    present = _workloads_and_pods(observed, listed_so_far) if _initial_masters_obsolete(observed) else []
    if not present:
        return None
    if any(isinstance(p, Pod) and not (p.trouble or p.leaving or is_stuck_pending(observed, p)) for p in present):
        return wait("Forming", "the first masters may yet start, though others are wanted now", BOOTSTRAP_POLL_SECONDS)
    why = "no master ever ran, and others are wanted now"
    sets = [w for w in present if isinstance(w, Workload) and not w.leaving]
    steps = tuple(Step(GiveUpMasters(w.name, w.uid, w.resource_version), why) for w in sets)
    return Plan(steps, reasons=(Reason("Forming", why),), requeue_after=BOOTSTRAP_POLL_SECONDS)


def _initial_masters_obsolete(observed: Observation) -> bool:
    """Whether masters that may form the cluster are not wanted any more, and none of all on the list ever ran.

    One that ran has a volume: then it may have formed a cluster of which nobody knows yet. But some StorageClasses give
    volumes at once, to pods that never find a place.
    """
    names = set(observed.record.initial_masters) if observed.record is not None else set()
    if observed.cluster_uuid or names <= set(observed.layout.masters):
        return False
    return not any(p.started for p in observed.pods if p.name in names) and not any(
        not c.waits and not _is_unused(observed, c) for c in observed.claims if c.node in names
    )


def _is_unused(observed: Observation, claim: Pvc) -> bool:
    """Whether nothing ever ran on a volume: the first pod that it was made for is there, and waits; or it was then."""
    pod = observed.pod(claim.node)
    if pod is None:
        return observed.record is not None and claim.node in observed.record.given_up
    return not pod.started and pod.created - claim.created <= FIRST_POD_DELAY_SECONDS


def abandoned_masters(observed: Observation) -> tuple[str, ...]:
    """The first masters, while they make room for others: none ever ran."""
    listed_so_far = observed.record.initial_masters if observed.record is not None else ()
    return listed_so_far if _initial_masters_obsolete(observed) and initial_masters(observed) == listed_so_far else ()


def _workloads_and_pods(observed: Observation, names: tuple[str, ...]) -> list[Workload | Pod]:
    """What there is of these nodes."""
    sets = [w for w in observed.workloads if not {w.node(i) for i in range(w.replicas)}.isdisjoint(names)]
    return [*sets, *(p for p in observed.pods if p.name in names)]


def zen2_upgrade_masters(observed: Observation) -> tuple[str, ...]:
    """The masters of a cluster of 6 that is going to 7, where there are too few of them to work it out themselves.

    6 has no voting configuration. Of three masters the two that were upgraded first agree on one as soon as the last
    old one is gone; one or two start anew with nobody to remember the cluster, and never elect anyone without the list.
    It stands in the record together with the UUID until a master of 7 is elected.
    Source: Elasticsearch, DiscoveryUpgradeService and "Full cluster restart upgrade" from 6.x; ECK #5398.
    """
    masters = observed.layout.masters
    noted = observed.record is not None and bool(observed.record.initial_masters) and bool(observed.record.cluster_uuid)
    if observed.cluster is not None and observed.cluster.formed:
        noted = not observed.has_voting_configuration and target_release(observed).version.has_voting_configuration
    return masters if noted and len(masters) <= 2 else ()


def await_previous_cluster_deletion(observed: Observation) -> Plan | None:
    """Wait for what goes with a deleted cluster of this name.

    Its volumes would be taken for such as stay, and its record for ours: with either, no node may form a cluster.
    """
    if not observed.around.previous_objects:
        return None
    why = Reason(
        "FormerClusterGoes",
        f"{format_names(observed.around.previous_objects)} of a deleted cluster of this name is about to go",
    )
    return Plan(
        conditions=(Condition("Available", "False", why.code, why.message),),
        reasons=(why,),
        requeue_after=BOOTSTRAP_POLL_SECONDS,
    )


def await_bootstrap(observed: Observation) -> Plan | None:
    """Wait until a master is elected for the first time; what runs is left alone meanwhile."""
    if observed.cluster is None or observed.cluster.formed or observed.cluster_uuid:
        return None
    if not initial_masters(observed) and observed.version is not None and observed.version.has_voting_configuration:
        return wait(
            "NothingToFormFrom",
            "the nodes run but hold no cluster, and this is not its first start: if the volume claims of a former "
            "cluster of this name hold nothing of value, delete the cluster with its claims and create it anew",
            BOOTSTRAP_POLL_SECONDS * 10,
        )
    return wait("Forming", "the masters have not elected one of them yet", BOOTSTRAP_POLL_SECONDS)


def desired_config_map(observed: Observation, release: Release) -> dict[str, Any]:
    """The cluster's ConfigMap, with the masters that may bootstrap it now."""
    return config_map(observed, release, initial_masters(observed), abandoned_masters(observed))
