"""A new cluster is bootstrapped once, from a list of masters that is frozen before the first pod exists."""

import msgspec
import pytest
from msgspec import Raw

from common.control.operator import World
from common.control.plan import Apply
from common.kube.objects import ObjectMeta, OwnerReference, RawObject, StatefulSet
from common.kube.objects import PersistentVolumeClaim as KubeClaim
from common.kube.objects import Pod as KubePod
from common.kube.resource import CONFIG_MAP, POD, PVC, STATEFUL_SET
from common.workload.names import APPLICATION_LABEL
from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.calls import DeleteUnstartedMasters
from es_operator.cluster.elasticsearch import NO_CLUSTER_UUID, ClusterState
from es_operator.cluster.environment import Environment
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import observe_cached
from es_operator.cluster.state import ABANDONED_MASTERS_KEY, INITIAL_MASTERS_KEY, UUID_KEY, ClusterRecord
from es_operator.membership.bootstrap import desired_config_map, initial_masters
from es_operator.membership.scaling import next_replicas
from es_operator.operator import OPERATOR
from es_operator.upgrade.rules import target_release
from es_operator.workload.names import APPLICATION
from es_operator.workload.observation import Pvc
from es_operator.workload.observe import parse_pod
from tests.support.es.observations import (
    NOW,
    UUID,
    asks_for,
    new,
    node_set,
    pod,
    replaced,
    resource,
    running,
    spec_of,
    waits_for,
    with_cluster,
)

THREE = ("c-es-all-0", "c-es-all-1", "c-es-all-2")
KEPT = Environment(has_retained_volumes=True)


def settings(observed: Observation) -> str:
    (text,) = [text for name, text in _data(observed).items() if name.endswith(".yml")]
    return text


def _data(observed: Observation) -> dict[str, str]:
    data: dict[str, str] = desired_config_map(observed, target_release(observed))["data"]
    return data


def test_new_cluster_lists_its_initial_masters() -> None:
    assert initial_masters(new()) == THREE
    assert "cluster.initial_master_nodes" in settings(new())


def test_frozen_list_survives_spec_changes() -> None:
    observed = replaced(asks_for(new(), spec_of(node_set(count=5))), record=ClusterRecord(THREE))
    assert initial_masters(observed) == THREE


def test_removed_masters_that_never_ran_are_unlisted() -> None:
    """Correcting a zone renames the masters, which would otherwise wait forever for the listed ones."""
    first, corrected = (spec_of(node_set(zones=[zone])) for zone in ("eu-1", "eu-2"))
    names = new(first).layout.masters
    never = tuple(
        pod(name, "c-es-all-eu-1", ready=False, started=False, failure_reason="Unschedulable: …") for name in names
    )
    claims = tuple(Pvc(name=f"data-{name}", uid="u", node=name, waits=True) for name in names)
    observed = replaced(
        asks_for(running(first), corrected), pods=never, claims=claims, record=ClusterRecord(names), cluster=None
    )
    noted, gone = (s.action for s in analyze(observed).steps)
    assert gone == DeleteUnstartedMasters("c-es-all-eu-1", "uid-c-es-all-eu-1", "7")
    assert isinstance(noted, Apply)
    assert noted.object["data"][ABANDONED_MASTERS_KEY] == ",".join(names)
    ending = replaced(observed, workloads=())
    assert analyze(ending).steps == ()
    assert initial_masters(replaced(ending, pods=())) == new(corrected).layout.masters
    for ran in (
        {"pods": (pod(names[0], "c-es-all-eu-1", ready=False), *never[1:])},
        {"claims": (Pvc(name="data", uid="u", node=names[0], capacity=1),)},
    ):
        assert initial_masters(replaced(observed, **ran)) == names, (
            "it may have formed a cluster that was never observed"
        )
        assert not [s for s in analyze(replaced(observed, **ran)).steps if isinstance(s.action, DeleteUnstartedMasters)]


@pytest.mark.parametrize("failure_reason", ["Unschedulable: …", ""])
def test_immediately_bound_volume_does_not_prove_that_a_master_ran(failure_reason: str) -> None:
    """This includes pods stuck in ContainerCreating. Otherwise the cluster would have to be recreated."""
    first, corrected = (spec_of(node_set(zones=[zone])) for zone in ("eu-1", "eu-2"))
    names = new(first).layout.masters
    created = NOW - 3600
    never = tuple(
        pod(name, "c-es-all-eu-1", created=created + 1, ready=False, started=False, failure_reason=failure_reason)
        for name in names
    )
    claims = tuple(Pvc(name=f"data-{name}", uid="u", node=name, capacity=1, created=created) for name in names)
    observed = replaced(
        asks_for(running(first), corrected), pods=never, claims=claims, record=ClusterRecord(names), cluster=None
    )
    noted, gone = (s.action for s in analyze(observed).steps)
    assert isinstance(gone, DeleteUnstartedMasters)
    assert isinstance(noted, Apply)
    assert noted.object["data"][INITIAL_MASTERS_KEY] == noted.object["data"][ABANDONED_MASTERS_KEY] == ",".join(names)
    left = replaced(observed, workloads=(), pods=())
    assert initial_masters(left) == names, "a volume without a pod may hold data"
    known = replaced(left, record=ClusterRecord(names, given_up=names))
    assert initial_masters(known) == new(corrected).layout.masters
    assert ABANDONED_MASTERS_KEY not in _data(known)
    later = tuple(msgspec.structs.replace(p, created=created + 60) for p in never)
    assert initial_masters(replaced(observed, pods=later)) == names
    assert not [
        s for s in analyze(replaced(observed, pods=later)).steps if isinstance(s.action, DeleteUnstartedMasters)
    ]


def test_restarted_container_counts_as_having_run() -> None:
    for restarts in (0, 1):
        waits = {"name": "elasticsearch", "restartCount": restarts, "state": {"waiting": {"reason": "Creating"}}}
        found = msgspec.convert({"metadata": {"name": "c-0"}, "status": {"containerStatuses": [waits]}}, KubePod)
        assert parse_pod(found).started is (restarts > 0)


def test_early_edit_does_not_remove_a_master_that_is_about_to_start() -> None:
    """Its volume could still be bound. It would then count as having run, stay listed and block the election."""
    starting = tuple(pod(name, "c-es-all", ready=False, started=False, created=NOW - 3) for name in THREE)
    observed = replaced(running(), pods=starting, record=ClusterRecord(THREE), cluster=None)
    plan = analyze(asks_for(observed, spec_of(node_set(count=1))))
    assert ([r.code for r in plan.reasons], plan.steps) == (["Forming"], ())
    assert plan.requeue_after


def test_cluster_created_as_6_gets_a_list_when_its_version_changes() -> None:
    """6.x has no list, so the masters would otherwise wait for one forever."""
    never = tuple(
        pod(name, "c-es-all", ready=False, started=False, failure_reason="ImagePullBackOff: …") for name in THREE
    )
    of_6 = replaced(running(spec_of(version="6.8.99")), pods=never, cluster=None, record=ClusterRecord())
    observed = asks_for(of_6, spec_of(node_set(count=5), version="8.19.0"))
    assert initial_masters(observed) == THREE
    assert _data(observed)[INITIAL_MASTERS_KEY] == ",".join(THREE)
    ran = replaced(observed, pods=(pod(THREE[0], "c-es-all", ready=False), *never[1:]))
    for other in (
        ran,
        replaced(observed, record=ClusterRecord(version=Version(6, 8, 23))),
        replaced(observed, environment=KEPT),
    ):
        assert initial_masters(other) == ()


def test_volumes_older_than_the_resource_belong_to_a_previous_cluster() -> None:
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    found = resource(spec_of())
    born = msgspec.structs.replace(found.metadata, creation_timestamp="2026-01-02T00:00:00Z")
    found = msgspec.structs.replace(found, metadata=born)
    for day, kept in (("03", False), ("01", True)):
        metadata = msgspec.structs.replace(_left("data-c-es-all-0"), creation_timestamp=f"2026-01-{day}T00:00:00Z")
        world.store(PVC).put(KubeClaim(metadata=metadata))
        assert observe_cached(new().key, found, world).environment.has_retained_volumes == kept


def test_no_master_is_added_during_the_first_election() -> None:
    started = replaced(running(), record=ClusterRecord(THREE), cluster=ClusterState(uuid=NO_CLUSTER_UUID))
    asked = asks_for(started, spec_of(node_set(count=5)))
    assert next_replicas(asked, asked.layout.groups[0]) == 3
    formed = asks_for(running(), spec_of(node_set(count=5)))
    assert next_replicas(formed, formed.layout.groups[0]) == 5


def test_list_is_removed_once_the_uuid_is_known() -> None:
    observed = replaced(running(), record=ClusterRecord(THREE))
    data = _data(observed)
    assert (data[UUID_KEY], INITIAL_MASTERS_KEY in data) == (UUID, False)
    assert "initial_master_nodes" not in settings(observed)


def test_status_keeps_the_uuid_if_the_record_is_deleted() -> None:
    observed = replaced(running(), record=None, cluster=None, reported_uuid=UUID)
    assert initial_masters(observed) == ()
    assert _data(observed)[UUID_KEY] == UUID


def test_volumes_of_a_previous_cluster_are_never_bootstrapped() -> None:
    """They may hold only part of its state, and two clusters would both accept writes."""
    found = replaced(new(), claims=(Pvc(name="data-c-es-all-0", uid="u"),))
    assert initial_masters(found) == ()
    answering = replaced(running(), record=ClusterRecord(), cluster=ClusterState(uuid=""))
    assert waits_for(answering) == "NothingToFormFrom"


@pytest.mark.parametrize("state", [{"ready": False}, {"ready_since": NOW - 5}])
def test_deleting_the_volumes_is_not_suggested_while_a_master_starts(state) -> None:
    pods = (pod(THREE[0], "c-es-all", **state), *running().pods[1:])
    assert waits_for(replaced(running(), pods=pods, record=ClusterRecord(), cluster=ClusterState(uuid=""))) == "Forming"


def test_lost_record_with_existing_workloads_is_not_a_new_cluster() -> None:
    assert initial_masters(replaced(running(), record=None, cluster=None)) == ()


def test_before_7_there_is_no_list() -> None:
    assert initial_masters(new(spec_of(version="6.8.23"))) == ()


def test_the_record_is_written_before_the_first_pod_can_exist() -> None:
    first, *others = analyze(new()).steps
    assert isinstance(first.action, Apply)
    assert first.action.object["kind"] == "ConfigMap"
    assert first.alone
    assert not any(s.alone for s in others)


def test_forming_cluster_is_waited_for() -> None:
    observed = replaced(running(), record=ClusterRecord(THREE), cluster=ClusterState(uuid=NO_CLUSTER_UUID))
    assert waits_for(observed) == "Forming"
    assert waits_for(with_cluster(running(), health=None)) == "NoMaster"


def _left(name: str, *owners: OwnerReference, going: bool = False) -> ObjectMeta:
    labels = {"triad.dev/kind": new().key.kind, "app.kubernetes.io/instance": "c", APPLICATION_LABEL: APPLICATION}
    gone = "2026-01-01T00:00:00Z" if going else None
    return ObjectMeta(name=name, namespace="ns", labels=labels, owner_references=owners, deletion_timestamp=gone)


PREVIOUS_OWNER = OwnerReference("data.triad.dev/v1", "ElasticsearchCluster", "c", "u-0", controller=True)
ITS_SET = OwnerReference("apps/v1", "StatefulSet", "c-es-all", "s-0", controller=True)


@pytest.mark.parametrize(
    ("kind", "there", "waits"),
    [
        (
            CONFIG_MAP,
            RawObject(metadata=_left("c-es-config", PREVIOUS_OWNER), data=Raw(b'{"cluster-uuid": "U"}')),
            True,
        ),
        (STATEFUL_SET, StatefulSet(metadata=_left("c-es-all", PREVIOUS_OWNER)), True),
        (PVC, KubeClaim(metadata=_left("data-c-es-all-0", ITS_SET)), True),
        (PVC, KubeClaim(metadata=_left("data-c-es-all-0", going=True)), True),
        (PVC, KubeClaim(metadata=_left("data-c-es-all-0")), False),
    ],
    ids=["record", "workload", "claim-to-collect", "claim-going", "claim-that-stays"],
)
def test_objects_of_a_deleted_cluster_with_the_same_name_are_waited_for(
    kind: object, there: RawObject, waits: bool
) -> None:
    """PVCs that are about to be deleted would be mistaken for retained ones and prevent the bootstrap."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    world.store(kind).put(there)
    found = resource(spec_of())
    plan = analyze(observe_cached(new().key, found, world))
    assert ([r.code for r in plan.reasons] == ["FormerClusterGoes"]) == waits
    assert bool(plan.steps) != waits
    assert "clusterUUID" not in plan.status


@pytest.mark.parametrize(
    ("its_pod", "status", "waits"),
    [
        (_left("c-es-all-0"), {}, False),
        (_left("c-es-all-0", going=True), {"clusterUUID": UUID}, False),
        (_left("c-es-all-0", going=True), {}, True),
        (_left("c-es-all-0", ITS_SET), {}, True),
    ],
    ids=["orphaned", "own-cluster", "terminating", "to-collect"],
)
def test_terminating_pvc_of_a_running_cluster_is_not_waited_for(
    its_pod: ObjectMeta, status: dict[str, str], waits: bool
) -> None:
    """Its pod keeps it, so the deleted StatefulSet and ConfigMap would never be recreated."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    world.store(PVC).put(KubeClaim(metadata=_left("data-c-es-all-0", going=True)))
    world.store(POD).put(KubePod(metadata=its_pod))
    found = msgspec.structs.replace(resource(spec_of()), status=status)
    assert ("FormerClusterGoes" in [r.code for r in analyze(observe_cached(new().key, found, world)).reasons]) == waits
