"""A restored pod is up to date, unless it differs in more than the restore or cannot start etcd again."""

import pytest
from msgspec.structs import replace

from common.features.backups.api import BackupVolume
from common.kube.objects import (
    ContainerState,
    ContainerStates,
    ContainerStatus,
    ObjectMeta,
    Pod,
    PodCondition,
    PodStatus,
)
from common.text import timestamp
from etcd_operator.membership.observation import ObservedStatefulSet
from etcd_operator.restore.restored_pods import differs_only_in_restore
from etcd_operator.workload.observe import observe_member_pod
from tests.support.etcd.observations import applied, cluster
from tests.support.etcd.operations import recovering
from tests.unit.etcd_operator.restore.test_stages import WHERE, under_way


def template(observed):
    return applied(observed, "StatefulSet")["spec"]["template"]


def restoring(destination=WHERE, **fields):
    observed = under_way(cluster("abc", known=False), "Restoring", **fields)
    return template(recovering(observed, restoring=replace(observed.recovery_state.restoring, destination=destination)))


@pytest.mark.parametrize("staged", [False, True])
def test_pod_lacks_nothing_until_the_template_is_edited(staged):
    assert differs_only_in_restore(restoring(staged=staged), template(cluster("abc")))
    assert not differs_only_in_restore(restoring(staged=staged), template(cluster("abc", etcd={"logLevel": "debug"})))


@pytest.mark.parametrize(
    "access", [{"service_account_name": "backups"}, {"bucket": None, "volume": BackupVolume(claim_name="backups")}]
)
def test_member_keeps_neither_the_identity_nor_the_volume_of_the_backups(access):
    destination = replace(WHERE, **access)
    assert not differs_only_in_restore(restoring(destination), template(cluster("abc")))
    assert differs_only_in_restore(restoring(destination, staged=True), template(cluster("abc")))


@pytest.mark.parametrize(
    ("init_container", "waiting", "seconds", "outdated"),
    [
        ("restore-swap", "PodInitializing", 60, True),
        ("restore-swap", "PodInitializing", 30, False),
        ("restore-swap", "CrashLoopBackOff", 60, False),
        ("own", "PodInitializing", 60, False),
    ],
)
def test_pod_that_is_stuck_in_its_restore_containers_is_replaced(init_container, waiting, seconds, outdated):
    status = PodStatus(
        conditions=(PodCondition("Ready", "False", last_transition_time=timestamp(1000)),),
        init_container_statuses=(ContainerStatus(init_container),),
        container_statuses=(ContainerStatus("etcd", state=ContainerStates(waiting=ContainerState(reason=waiting))),),
    )
    pod = Pod(metadata=ObjectMeta(name="db-0", labels={"controller-revision-hash": "new"}), status=status)
    stateful_set = ObservedStatefulSet(uid="1", replicas=3, revision="new")
    assert observe_member_pod(pod, stateful_set, 1000 + seconds).outdated == outdated
