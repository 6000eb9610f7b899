"""Members that were added or removed manually, and learners that never become voters."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.plan import Apply
from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_precondition
from etcd_operator.cluster.state import Attempts, MaintenanceState, decode_maintenance_state
from etcd_operator.membership.observation import Member
from etcd_operator.membership.remediation import UNSTARTED_TIMEOUT_SECONDS
from etcd_operator.membership.scaling import CATCH_UP_BASE_SECONDS, MIN_SYNC_BYTES_PER_SECOND
from tests.support.etcd.observations import cluster, next_actions, non_apply_steps, reasons

NOW = 1_000_000.0
URL = "http://elsewhere:2380"


def with_unmanaged(*, started: bool, learner: bool = False, since: float | None = None, **rest: Any) -> Observation:
    """A cluster with a member that the operator did not add."""
    observed = cluster("abc", **rest)
    unmanaged = Member(id=0x1F, pod="", url=URL, learner=learner, started=started)
    state = MaintenanceState() if since is None else MaintenanceState(unstarted={"1f": NOW - since})
    return msgspec.structs.replace(observed, members=(*observed.members, unmanaged), maintenance_state=state, now=NOW)


def saved_state(observed: Observation) -> MaintenanceState | None:
    found = [s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)]
    manifest = next((m for m in found if m["metadata"]["name"] == "db-care"), None)
    return None if manifest is None else decode_maintenance_state(manifest["data"])


def warning(observed: Observation) -> str:
    return next(r.message for r in analyze(observed).reasons if r.code == "ForeignMember")


def test_started_unmanaged_member_is_reported_and_never_removed() -> None:
    observed = with_unmanaged(started=True)
    assert next_actions(observed) == []
    assert "is not managed" in warning(observed)
    assert "etcdctl member remove 1f" in warning(observed)
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert degraded.reason == "ForeignMember"


def test_unstarted_unmanaged_member_is_recorded_once() -> None:
    assert saved_state(with_unmanaged(started=False)) == MaintenanceState(unstarted={"1f": NOW})
    assert saved_state(with_unmanaged(started=False, since=5)) is None


def test_record_is_dropped_when_an_unmanaged_member_starts_or_leaves() -> None:
    assert saved_state(with_unmanaged(started=True, since=5)) == MaintenanceState()
    assert (
        saved_state(msgspec.structs.replace(cluster("abc"), maintenance_state=MaintenanceState(unstarted={"1f": 1.0})))
        == MaintenanceState()
    )
    unknown = msgspec.structs.replace(
        cluster("abc", known=False), maintenance_state=MaintenanceState(unstarted={"1f": 1.0})
    )
    assert saved_state(unknown) is None


def test_unstarted_unmanaged_member_is_removed_after_a_timeout() -> None:
    assert next_actions(with_unmanaged(started=False, since=UNSTARTED_TIMEOUT_SECONDS - 1)) == []
    (step,) = non_apply_steps(analyze(with_unmanaged(started=False, since=UNSTARTED_TIMEOUT_SECONDS)))
    assert step.action == RemoveMember(URL, 0x1F, unstarted=True)
    assert non_apply_steps(analyze(with_unmanaged(started=False, learner=True, since=UNSTARTED_TIMEOUT_SECONDS)))
    assert next_actions(with_unmanaged(started=True, since=UNSTARTED_TIMEOUT_SECONDS)) == []  # it has started since


def test_unmanaged_member_is_not_removed_without_quorum_or_once_started() -> None:
    call = RemoveMember(URL, 0x1F, unstarted=True)
    assert unmet_precondition(call, with_unmanaged(started=False)) == ""
    assert "has started" in unmet_precondition(call, with_unmanaged(started=True))
    risky = with_unmanaged(started=False, since=UNSTARTED_TIMEOUT_SECONDS, down="bc")
    assert next_actions(risky) == []
    assert "quorum would be lost" in unmet_precondition(call, risky)


def test_unmanaged_learner_blocks_joins_and_is_not_promoted() -> None:
    observed = with_unmanaged(started=True, learner=True, size=5)
    assert next_actions(observed) == []
    assert {"Joining", "ForeignMember"} <= set(reasons(observed))
    assert URL in next(r.message for r in analyze(observed).reasons if r.code == "Joining")


def test_rollout_continues_with_an_unmanaged_member() -> None:
    assert next_actions(with_unmanaged(started=True, outdated="c")) == ["RestartMember db-2"]


def test_manually_removed_member_rejoins_as_a_learner_on_a_cleared_volume() -> None:
    assert next_actions(cluster("ac", size=3, dirty="b")) == [
        "Delete PersistentVolumeClaim data-db-1",
        "Delete Pod db-1",
    ]
    assert next_actions(cluster("ac", size=3)) == ["AddLearner db-1"]


def lagging(seconds: float, db_size: int = 0) -> Observation:
    """A learner that responds but lags far behind."""
    observed = cluster("abcd", learner="d", behind="d")
    aged = tuple(
        msgspec.structs.replace(m, pod_seconds=seconds if m.learner else 9e9, db_size=db_size) for m in observed.members
    )
    return msgspec.structs.replace(observed, members=aged, now=NOW)


def test_learner_that_never_catches_up_is_retried() -> None:
    assert next_actions(lagging(CATCH_UP_BASE_SECONDS - 1)) == []
    assert next_actions(lagging(CATCH_UP_BASE_SECONDS)) == ["RemoveMember db-3"]
    state = saved_state(lagging(CATCH_UP_BASE_SECONDS))
    assert state is not None
    assert state.tries == {"db-3": Attempts(1, NOW)}


def test_large_database_gets_a_longer_timeout() -> None:
    assert next_actions(lagging(CATCH_UP_BASE_SECONDS + 99, db_size=100 * MIN_SYNC_BYTES_PER_SECOND)) == []
    assert next_actions(lagging(CATCH_UP_BASE_SECONDS + 100, db_size=100 * MIN_SYNC_BYTES_PER_SECOND)) == [
        "RemoveMember db-3"
    ]


def test_failed_learner_start_is_recorded() -> None:
    observed = msgspec.structs.replace(cluster("abcd", learner="d", silent="d"), now=NOW)
    state = saved_state(observed)
    assert state is not None
    assert state.tries == {"db-3": Attempts(1, NOW)}
