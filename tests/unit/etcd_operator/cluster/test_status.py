"""The status describes the present, also during a restore and while an edit is rejected."""

import pytest
from msgspec.structs import replace

from common.control.plan import Refused
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta2
from tests.support.etcd.observations import cluster, new, terminating
from tests.unit.etcd_operator.cluster.test_validation import condition
from tests.unit.etcd_operator.quorum_loss.test_rules import rebuilding
from tests.unit.etcd_operator.restore.test_stages import under_way

RESERVED = {"spec": {"containers": [{"name": "etcd", "env": [{"name": "ETCD_NAME", "value": "mine"}]}]}}
DOWN = cluster("abc", down="abc", known=False)


def degraded(observed):
    found = condition(observed, "Degraded")
    return found.status, found.reason


@pytest.mark.parametrize(
    "observed",
    [
        DOWN,
        under_way(DOWN, "Stopping"),
        under_way(DOWN, "Restoring"),
        rebuilding("Forcing"),
        cluster("abc", down="abc", known=False, paused=True),
    ],
)
def test_outage_is_degraded_for_one_reason(observed):
    assert degraded(observed) == ("True", "MembersDown")


def test_status_of_an_idle_cluster_does_not_change_with_time():
    idle = cluster("abc")
    assert analyze(replace(idle, now=idle.now + 30)).status == analyze(idle).status


def test_new_cluster_is_neither_healthy_nor_degraded():
    assert degraded(new()) == ("False", "Creating")
    assert degraded(under_way(DOWN, "Restoring", asked_by="spec.restoreFrom")) == ("False", "Creating")


@pytest.mark.parametrize("observed", [cluster("ac", size=3), cluster("ab", dirty="c", size=3), cluster(learner="b")])
def test_replacement_is_degraded_whatever_the_previous_status_was(observed):
    assert degraded(observed) == ("True", "MembersDown")


def test_cluster_is_degraded_until_a_lost_member_votes_again():
    joining = cluster("abc", learner="c")
    assert degraded(joining) == ("Unknown", "MembersStarting")
    assert degraded(replace(joining, was_short_of_members=True)) == ("True", "MembersDown")
    assert degraded(replace(cluster("abc"), was_short_of_members=True)) == ("False", "Healthy")


@pytest.mark.parametrize(
    "invalid",
    [{"podTemplate": RESERVED}, {"version": "2.3.7"}, {"maintenance": {"defragmentation": {"mode": "Schedule"}}}],
)
def test_rejected_spec_still_gets_a_current_status(invalid):
    observed = cluster("abc", down="b", **invalid)
    plan = analyze(observed)
    assert (plan.rejects_spec, plan.steps, plan.status["readyMembers"]) == (True, (), 2)
    assert degraded(observed) == ("True", "MembersDown")
    assert condition(observed, "Progressing").status == "False"
    assert plan.requeue_after


def test_terminating_pvc_is_a_risk_unless_its_member_was_removed():
    at_risk = condition(terminating(cluster("abc"), "b"), "AtRisk")
    assert (at_risk.reason, "data-db-1" in at_risk.message) == ("PVCTerminating", True)
    assert condition(terminating(cluster("ac", size=3, dirty="b"), "b"), "AtRisk") is None


def test_end_of_a_restore_or_rebuild_is_one_warning():
    for observed in (under_way(cluster("abc"), "Restoring", served_since=1.0), rebuilding("Starting", known=True)):
        assert [(events.level, events.reason) for events in analyze(observed).events] == [("Warning", "DataRolledBack")]
    assert analyze(under_way(cluster("abc"), "Restoring", asked_by="spec.restoreFrom")).events == ()


def test_legacy_cluster_that_awaits_an_import_has_not_failed():
    assert coreos_v1beta2.shape_status({"conditions": []})["phase"] == "Creating"


def test_spec_is_validated_while_waiting_for_garbage_collection():
    """Otherwise an invalid spec would be recorded as the last accepted one."""
    with pytest.raises(Refused, match="ETCD_NAME"):
        analyze(replace(new(podTemplate=RESERVED), former=("db",)))
