"""Rolling restarts after a change of the pod template."""

from __future__ import annotations

import msgspec
import pytest

from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import RemoveMember, RestartMember
from etcd_operator.cluster.preconditions import unmet_precondition
from tests.support.etcd.observations import applied, cluster, next_actions, reasons


def test_rollout_waits_until_the_stateful_set_observes_the_template() -> None:
    observed = cluster("abc")
    assert observed.stateful_set is not None
    unseen = msgspec.structs.replace(
        observed, stateful_set=msgspec.structs.replace(observed.stateful_set, settled=False)
    )
    assert next_actions(unseen) == []
    assert (reasons(observed), reasons(unseen)) == ([], ["Rolling"])


def test_followers_restart_first() -> None:
    assert next_actions(cluster("abc", outdated="abc", leader="c")) == ["RestartMember db-1"]


def test_leader_transfers_leadership_and_restarts_last() -> None:
    assert next_actions(cluster("abc", outdated="a")) == ["MoveLeader db-1"]
    assert next_actions(cluster("abc", outdated="a", leader="b")) == ["RestartMember db-0"]


@pytest.mark.parametrize("unwell", [{"down": "b"}, {"behind": "b"}, {"unready": "b"}])
def test_next_restart_waits_until_the_previous_member_is_healthy(unwell: dict[str, str]) -> None:
    observed = cluster("abc", outdated="c", **unwell)
    assert next_actions(observed) == []
    assert reasons(observed) == ["Rolling"]


def test_broken_member_restarts_immediately() -> None:
    assert next_actions(cluster("abc", outdated="abc", down="b")) == ["RestartMember db-1"]


@pytest.mark.parametrize("ephemeral", [False, True])
def test_restart_without_the_gate_is_refused_if_the_member_is_back(ephemeral):
    """The cached pod may be minutes old, and the maintenance window closed."""
    (step,) = (one for one in analyze(cluster(outdated="b", down="b", ephemeral=ephemeral)).steps if _is_call(one))
    assert unmet_precondition(step.action, cluster(outdated="b", down="b", ephemeral=ephemeral)) == ""
    assert unmet_precondition(step.action, cluster(outdated="b", ephemeral=ephemeral)) == "db-1 is running again"


def _is_call(step):
    return isinstance(step.action, RestartMember | RemoveMember)


def test_member_that_denies_access_restarts_first() -> None:
    observed = cluster("abc", down="c", outdated="c")
    ready = tuple(msgspec.structs.replace(p, ready=True) for p in observed.pods)
    assert next_actions(msgspec.structs.replace(observed, pods=ready)) == []
    assert next_actions(msgspec.structs.replace(observed, pods=ready, denying=("db-2",))) == ["RestartMember db-2"]


@pytest.mark.parametrize(
    ("members", "unready", "first"), [("abc", "b", "db-1"), ("abc", "abc", "db-2"), ("a", "a", "db-0")]
)
def test_a_corrected_template_reaches_pods_that_only_it_can_make_ready(members: str, unready: str, first: str) -> None:
    """A sidecar or a probe is failing while etcd itself responds."""
    assert next_actions(cluster(members, outdated=members, unready=unready)) == [f"RestartMember {first}"]
    assert next_actions(cluster("abc", outdated="ab", unready="c")) == []


def test_unreachable_member_is_not_restarted_while_quorum_may_need_it() -> None:
    observed = cluster("abc", down="bc", outdated="abc")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Rolling"]


def test_single_member_restarts_without_a_leadership_transfer() -> None:
    assert next_actions(cluster("a", outdated="a")) == ["RestartMember db-0"]


def test_empty_dir_member_is_removed_before_its_pod_is_deleted() -> None:
    assert next_actions(cluster("abc", outdated="abc", ephemeral=True)) == ["RemoveMember db-2"]


def test_the_only_copy_in_an_empty_dir_is_not_restarted() -> None:
    observed = cluster("a", outdated="a", ephemeral=True)
    assert next_actions(observed) == []
    assert reasons(observed) == ["RestartWouldLoseData"]


def test_template_is_applied_without_waiting_for_health() -> None:
    image = applied(cluster("abc", down="b", version="3.6.17"), "StatefulSet")["spec"]["template"]["spec"][
        "containers"
    ][0]
    assert image["image"] == "quay.io/coreos/etcd:v3.6.17"


def test_refused_version_keeps_the_image_and_remediation_continues() -> None:
    observed = cluster("abc", version="3.4.34", lost="b")
    assert applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":v3.6.16")
    assert next_actions(observed) == ["RemoveMember db-1"]
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "UpgradeRefused")


BAD_IMAGE = {"c": "ImagePullBackOff: no such tag"}


@pytest.mark.parametrize("ephemeral", [False, True])
def test_joining_member_on_a_bad_image_gets_the_fixed_template_immediately(ephemeral: bool) -> None:
    observed = cluster("abc", learner="c", unstarted="c", outdated="c", complaints=BAD_IMAGE, ephemeral=ephemeral)
    assert next_actions(observed) == ["Delete Pod db-2"]
    assert next_actions(cluster("ab", size=3, replicas=3, outdated="c", complaints=BAD_IMAGE, ephemeral=ephemeral)) == [
        "Delete Pod db-2"
    ]
    assert next_actions(cluster("abc", learner="c", unstarted="c", complaints=BAD_IMAGE, ephemeral=ephemeral)) == []


def test_a_stuck_pod_that_may_hold_data_is_not_simply_deleted() -> None:
    observed = cluster("abc", down="c", outdated="c", complaints=BAD_IMAGE)
    assert next_actions(observed) == ["RestartMember db-2"]
    observed = cluster("abc", down="c", outdated="c", complaints=BAD_IMAGE, ephemeral=True)
    assert next_actions(observed) == ["RemoveMember db-2"]


def test_seemingly_stuck_member_that_quorum_needs_is_not_restarted() -> None:
    assert next_actions(cluster("abcde", down="cde", outdated="c", complaints=BAD_IMAGE)) == []
