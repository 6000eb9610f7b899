"""The simulated StatefulSet controller and PVC protection."""

import pytest
from msgspec.structs import replace

from common.engine.forecast.templates import Templates
from common.engine.forecast.wording import HIBERNATION_NOTE
from common.kube.objects import HIBERNATED_REPLICAS
from tests.support.forecast import GIB, TEMPLATE, kubernetes, stateful_set, template


def outdated(cluster):
    return [pod.name for pod in cluster.pods.values() if pod.outdated]


def losses(cluster):
    return [loss.name for loss in cluster.effects.forecast().data_loss]


def test_scaling_up_creates_pods_and_pvcs_from_the_applied_template():
    cluster = kubernetes()
    cluster.apply_stateful_set(stateful_set(3, size="2Gi"))
    cluster.settle()
    assert cluster.effects.added == ["db-2"]
    assert (cluster.pvc_of("db-2").name, cluster.pvc_of("db-2").capacity) == ("data-db-2", 2 * GIB)


def test_scaling_down_removes_the_highest_ordinal_first_and_keeps_the_pvcs():
    cluster = kubernetes(3)
    cluster.scale_stateful_set("db", 1)
    cluster.settle()
    assert (cluster.effects.removed, losses(cluster)) == (["db-2", "db-1"], [])
    assert list(cluster.volume_messages()) == ["These PVCs are kept: data-db-1, data-db-2."]


def test_pod_that_is_removed_and_added_again_counts_as_restarted():
    cluster = kubernetes()
    for replicas in (1, 2):
        cluster.scale_stateful_set("db", replicas)
        cluster.settle()
    effects = cluster.effects
    assert (effects.removed, effects.added, [restart.pod for restart in effects.restarts]) == ([], [], ["db-1"])


def test_hibernation_removes_the_pods_and_resuming_reuses_their_pvcs():
    cluster = kubernetes()
    cluster.apply_stateful_set(stateful_set(0, annotations={HIBERNATED_REPLICAS: "2"}))
    cluster.settle()
    assert (cluster.effects.removed, list(cluster.volume_messages())) == (["db-1", "db-0"], [])
    assert cluster.effects.forecast().messages == (HIBERNATION_NOTE,)

    cluster = kubernetes(hibernated=True)
    cluster.apply_stateful_set(stateful_set(2))
    cluster.settle()
    assert list(cluster.volume_messages()) == ["New pods start with the data in existing PVCs: data-db-0, data-db-1."]


def test_new_template_outdates_the_pods_until_they_are_recreated_or_it_is_reverted():
    cluster = kubernetes()
    cluster.apply_stateful_set(stateful_set(2, template("db:2")))
    cluster.delete_pod("db-1")
    cluster.settle()
    assert outdated(cluster) == ["db-0"]
    cluster.apply_stateful_set(stateful_set(2))
    assert outdated(cluster) == ["db-1"]


@pytest.mark.parametrize(("image", "expected"), [("db:1", []), ("db:2", ["db-0", "db-1"])])
def test_without_the_spec_in_effect_the_live_template_decides(image, expected):
    cluster = kubernetes(templates=Templates(live={"db": TEMPLATE}))
    cluster.apply_stateful_set(stateful_set(2, template(image)))
    assert outdated(cluster) == expected


def test_resized_pod_already_has_the_new_template():
    cluster = kubernetes(templates=Templates(desired={"db": TEMPLATE}, resized={"db-1": template("db:2")}))
    cluster.apply_stateful_set(stateful_set(2, template("db:2")))
    assert outdated(cluster) == ["db-0"]


def test_deleted_pvc_stays_until_its_pod_restarts():
    cluster = kubernetes()
    cluster.change_pvc("data-db-1", terminating=True)
    cluster.settle()
    assert (cluster.pvc_of("db-1").terminating, losses(cluster)) == (True, [])
    cluster.delete_pod("db-1")
    cluster.settle()
    assert (cluster.pvc_of("db-1").terminating, losses(cluster)) == (False, ["data-db-1"])


@pytest.mark.parametrize(("orphan", "removed", "lost"), [(True, [], []), (False, ["db-1", "db-0"], ["data-db-0"])])
def test_deleted_stateful_set_takes_its_pods_and_the_pvcs_that_it_owns(orphan, removed, lost):
    cluster = kubernetes()
    cluster.pvcs["data-db-0"] = replace(cluster.pvcs["data-db-0"], owner="db")
    cluster.delete_stateful_set("db", orphan=orphan)
    cluster.settle()
    assert (cluster.effects.removed, losses(cluster)) == (removed, lost)


def test_stuck_pod_and_failed_expansion_finish_only_after_the_recovery():
    cluster = kubernetes()
    cluster.pods["db-1"] = replace(cluster.pods["db-1"], terminating=True, stuck=True)
    cluster.change_pvc("data-db-0", requested=2 * GIB, conditions=frozenset({"ControllerResizeError"}))
    cluster.settle()
    assert (cluster.pods["db-1"].terminating, cluster.pvc_of("db-0").capacity) == (True, GIB)
    cluster.recover()
    cluster.settle()
    assert (cluster.pods["db-1"].terminating, cluster.pvc_of("db-0").capacity) == (False, 2 * GIB)
