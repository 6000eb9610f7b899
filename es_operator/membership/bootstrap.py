"""Bootstraps a new cluster exactly once."""

from __future__ import annotations

from common.sdk import Condition, Plan, Reason, Step, format_names, step, wait
from es_operator.cluster.calls import DeleteUnstartedMasters, ResumeBootstrap
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import BootstrapState, ClusterRecord
from es_operator.membership.remediation import is_stuck_pending
from es_operator.upgrade.observation import Release
from es_operator.upgrade.rules import target_release
from es_operator.workload.config_map import config_map
from es_operator.workload.observation import Pod, Pvc, Workload

FIRST_POD_DELAY_SECONDS = 5.0
"""A pod created this soon after its PVC is the first one on it: an earlier pod's JVM could not have started yet."""
ELECTION_TIMEOUT_SECONDS = 30.0  # a normal election finishes this soon after the masters are ready
BOOTSTRAP_POLL_SECONDS = 3.0  # no watch reports that the cluster has formed


def initial_masters(observed: Observation) -> tuple[str, ...]:
    """Return the nodes for `cluster.initial_master_nodes`, which is empty except during the first start.

    With that setting, a node with an empty volume forms a second cluster as soon as it reaches a majority of the list,
    and both clusters accept writes. So the list is frozen in the ConfigMap before the first pod exists and removed once
    the cluster UUID is known. Existing volumes already hold a cluster state and get no list. Source: Elasticsearch,
    "Bootstrapping a cluster".
    """
    if observed.version is None or not observed.version.has_voting_configuration:
        return ()
    if observed.cluster_uuid:
        return zen2_upgrade_masters(observed)
    if observed.record is not None:
        listed = observed.record.initial_masters
        if _initial_masters_obsolete(observed) and not _workloads_and_pods(observed, listed):
            return observed.layout.masters
        return listed or _late_initial_masters(observed, observed.record)
    if observed.workloads or observed.claims:
        return ()
    return observed.layout.masters


def masters_to_query_for_uuid(observed: Observation) -> tuple[Pod, ...]:
    """Return the initial masters that are overdue for an election, to ask each whether it was ever in a cluster.

    A cluster may have formed and lost its quorum between two reconciles. If the list were kept, a master that loses its
    volume could form a second cluster with one that never ran.
    """
    names = observed.record.initial_masters if observed.record is not None and not observed.cluster_uuid else ()
    return tuple(pod for pod in observed.pods if pod.name in names and _is_overdue(observed, pod))


def _is_overdue(observed: Observation, pod: Pod) -> bool:
    return pod.ready and observed.now - pod.ready_since >= ELECTION_TIMEOUT_SECONDS


def bootstrap_state(observed: Observation) -> BootstrapState:
    """Suspend the bootstrap while an initial master may hold a cluster that was never observed.

    Once a running one does not respond, nodes that start get no list, so empty volumes cannot form a second cluster.
    Those that are running have read it already, and one of them is enough to form the first. The bootstrap resumes when
    every master that may have run reports no cluster. By then none of them may have the list, so one is restarted.
    Source: Elasticsearch, ClusterBootstrapService.
    """
    record = observed.record
    if record is None or observed.cluster_uuid or initial_masters(observed) != record.initial_masters:
        return BootstrapState()
    overdue = masters_to_query_for_uuid(observed)
    unknown = _unaccounted_masters(observed)
    if any(pod.name in unknown for pod in overdue):
        return BootstrapState(suspended=True)
    if not record.bootstrap.suspended:
        return record.bootstrap
    able = [p for p in overdue if p.name in observed.layout.masters and not observed.has_terminating_pvc(p)]
    return BootstrapState(restart=able[0].uid) if able and not unknown else record.bootstrap


def _unaccounted_masters(observed: Observation) -> list[str]:
    """Return the initial masters that may have run, and cannot show that they hold no cluster."""
    listed = observed.record.initial_masters if observed.record is not None else ()
    without_uuid = observed.cluster.unbootstrapped if observed.cluster is not None else ()
    empty = [pod.name for pod in observed.pods if pod.name in without_uuid and _would_report_uuid(observed, pod)]
    return [name for name in listed if name not in empty and _may_have_run(observed, name)]


def _would_report_uuid(observed: Observation, pod: Pod) -> bool:
    """An older node knows only of a cluster that its current process has joined."""
    version = pod.version or observed.version
    if version is not None and version.reports_stored_uuid:
        return True
    pvcs = (pvc for pvc in observed.claims if pvc.node == pod.name)
    return not pod.restarted and all(pod.created - pvc.created <= FIRST_POD_DELAY_SECONDS for pvc in pvcs)


def _late_initial_masters(observed: Observation, record: ClusterRecord) -> tuple[str, ...]:
    """Return the initial masters of a cluster that was created as 6.x, without a list, and changed before it started.

    Existing masters are preferred, as none is added during the first election. Used volumes never get a list.
    """
    if record.version is not None or observed.environment.has_retained_volumes or any(p.started for p in observed.pods):
        return ()
    began_as_6 = any(w.version is not None and not w.version.has_voting_configuration for w in observed.workloads)
    if (observed.workloads or observed.claims) and not began_as_6:
        return ()  # imported PVCs are younger than the resource but still hold a cluster
    present = {w.node(i) for w in observed.workloads for i in range(w.replicas)}
    return tuple(name for name in observed.layout.masters if name in present) or observed.layout.masters


def replace_initial_masters(observed: Observation) -> Plan | None:
    """Remove initial masters that never ran and are no longer in the spec, before others are listed instead.

    Correcting a mistyped zone, for example, changes the masters' names. Masters that may still start are left alone: if
    their volumes were bound after all, nothing could prove that none of them ran.
    """
    listed = observed.record.initial_masters if observed.record is not None else ()
    present = _workloads_and_pods(observed, listed) if _initial_masters_obsolete(observed) else []
    if not present:
        return None
    if any(
        isinstance(p, Pod) and not (p.failure_reason or p.terminating or is_stuck_pending(observed, p)) for p in present
    ):
        message = "Waiting for the initial masters: the spec has changed, but they may still start"
        return wait("Forming", message, BOOTSTRAP_POLL_SECONDS)
    why = "Replacing the initial masters: none of them ever ran, and the spec has changed"
    sets = [w for w in present if isinstance(w, Workload) and not w.terminating]
    steps = tuple(Step(DeleteUnstartedMasters(w.name, w.uid, w.resource_version), why) for w in sets)
    return Plan(steps, reasons=(Reason("Forming", why),), requeue_after=BOOTSTRAP_POLL_SECONDS)


def _initial_masters_obsolete(observed: Observation) -> bool:
    """Whether some initial masters are no longer in the spec, and none on the list ever ran."""
    names = set(observed.record.initial_masters) if observed.record is not None else set()
    if observed.cluster_uuid or names <= set(observed.layout.masters):
        return False
    return not any(_may_have_run(observed, name) for name in names)


def _may_have_run(observed: Observation, name: str) -> bool:
    """Whether a master may have formed a cluster that was never observed.

    Any with a bound volume may. However, some StorageClasses bind immediately, even for pods that are never scheduled.
    """
    return any(p.started for p in observed.pods if p.name == name) or any(
        not c.waits and not _is_unused(observed, c) for c in observed.claims if c.node == name
    )


def _is_unused(observed: Observation, pvc: Pvc) -> bool:
    """Whether nothing ever ran on a volume: its first pod is still pending, or was when it was abandoned."""
    pod = observed.pod(pvc.node)
    if pod is None:
        return observed.record is not None and pvc.node in observed.record.given_up
    return not pod.started and pod.created - pvc.created <= FIRST_POD_DELAY_SECONDS


def abandoned_masters(observed: Observation) -> tuple[str, ...]:
    """Return the initial masters that never ran and are being replaced."""
    listed = observed.record.initial_masters if observed.record is not None else ()
    return listed if _initial_masters_obsolete(observed) and initial_masters(observed) == listed else ()


def _workloads_and_pods(observed: Observation, names: tuple[str, ...]) -> list[Workload | Pod]:
    """Return the workloads and pods that exist for these nodes."""
    sets = [w for w in observed.workloads if not {w.node(i) for i in range(w.replicas)}.isdisjoint(names)]
    return [*sets, *(p for p in observed.pods if p.name in names)]


def zen2_upgrade_masters(observed: Observation) -> tuple[str, ...]:
    """Return the initial masters for an upgrade from 6 to 7 with fewer than three masters.

    6.x has no voting configuration. With three masters, the two upgraded ones create it once the last old one is gone.
    One or two masters never hold an election without the list, so it stays in the record until a 7.x master is elected.
    Source: Elasticsearch, DiscoveryUpgradeService and "Full cluster restart upgrade" from 6.x; ECK #5398.
    """
    masters = observed.layout.masters
    needed = (
        observed.record is not None and bool(observed.record.initial_masters) and bool(observed.record.cluster_uuid)
    )
    if observed.cluster is not None and observed.cluster.formed:
        needed = not observed.has_voting_configuration and target_release(observed).version.has_voting_configuration
    return masters if needed and len(masters) <= 2 else ()


def await_previous_cluster_deletion(observed: Observation) -> Plan | None:
    """Wait until the objects of a deleted cluster with the same name are gone.

    Its volumes and its record would be mistaken for ours, and either would prevent the bootstrap.
    """
    if not observed.environment.previous_objects:
        return None
    names = format_names(observed.environment.previous_objects)
    why = Reason("FormerClusterGoes", f"Waiting for the deletion of {names}, left by a previous cluster with this name")
    unavailable = Condition("Available", "False", why.code, why.message)
    return Plan(conditions=(unavailable,), reasons=(why,), requeue_after=BOOTSTRAP_POLL_SECONDS)


def await_bootstrap(observed: Observation) -> Plan | None:
    """Wait for the first master election, and leave the running pods alone until then."""
    if observed.cluster is None or observed.cluster.formed or observed.cluster_uuid:
        return None
    if not initial_masters(observed) and observed.version is not None and observed.version.has_voting_configuration:
        return _await_retained_cluster(observed)
    state = bootstrap_state(observed)
    if state.suspended and (unknown := _unaccounted_masters(observed)):
        return wait("Forming", _suspension_message(unknown, observed.cluster.unbootstrapped), BOOTSTRAP_POLL_SECONDS)
    for pod in observed.pods:
        if pod.uid == state.restart and not pod.terminating and not observed.has_terminating_pvc(pod):
            why = f"Restarting {pod.name} so that it reads the initial masters: no cluster has formed"
            return step(ResumeBootstrap(pod.name, pod.uid), why=why)
    return wait("Forming", "Waiting for the first master election", BOOTSTRAP_POLL_SECONDS)


def _await_retained_cluster(observed: Observation) -> Plan:
    """Until all masters have had time for an election, the PVCs may hold an intact cluster."""
    overdue = {pod.name for pod in observed.pods if _is_overdue(observed, pod)}
    if not overdue.issuperset(observed.layout.masters):
        return wait("Forming", "Waiting for the masters to find the cluster on their PVCs", BOOTSTRAP_POLL_SECONDS)
    return wait(
        "NothingToFormFrom",
        "All masters are running but form no cluster, and this is not the first start. If the PVCs of a previous "
        "cluster with this name hold nothing of value, delete the cluster and its PVCs, and create it again.",
        BOOTSTRAP_POLL_SECONDS * 10,
    )


def _suspension_message(unaccounted: list[str], responding: tuple[str, ...]) -> str:
    if silent := [name for name in unaccounted if name not in responding]:
        return (
            f"Waiting for {format_names(silent)} to respond: a cluster may already have formed there. Bring the pod "
            "back or, if its volume is lost, delete the pod and its PVC."
        )
    return (
        f"A cluster may already have formed on {format_names(unaccounted)}, which this version does not report after "
        "a restart. If no master is elected and no client has written data, delete each such pod and its PVC."
    )


def desired_config_map(observed: Observation, release: Release) -> dict[str, object]:
    """Return the cluster's ConfigMap, with the masters that may bootstrap it now."""
    return config_map(
        observed, release, initial_masters(observed), abandoned_masters(observed), bootstrap_state(observed)
    )
