"""The evidence on which a recreated resource starts over, and what keeps a recovery from starting."""

import pytest
from msgspec.structs import replace

from common.features.backups.lineage.model import Ancestry, Fork
from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import ConfirmEmpty
from etcd_operator.cluster.preconditions import unmet_restore_precondition
from etcd_operator.cluster.record import desired_replicas, next_record
from etcd_operator.quorum_loss.lost_record import first_start_was_interrupted
from etcd_operator.restore.history import DataHistory
from etcd_operator.stream.observation import ObservedStreamer, ObservedStreams
from etcd_operator.stream.report import Promotion, StreamReport
from tests.support.etcd.observations import cluster, reasons, terminating
from tests.unit.etcd_operator.quorum_loss.test_lost_record import listing, recreated
from tests.unit.etcd_operator.quorum_loss.test_rules import ALLOWED, A, lost
from tests.unit.etcd_operator.restore.test_stages import confirmations, written_by
from tests.unit.etcd_operator.test_recreated_resources import ran_before

SCHEDULES = [{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}]
CONFIRM = ConfirmEmpty(("claim-a", "claim-b", "claim-c"))


def silent(empty, **fields):
    return replace(recreated(empty, **fields), cluster_id=0)


def started_over(**fields):
    observed = silent("abc", **fields)
    plan = analyze(observed)
    assert confirmations(plan) == [CONFIRM]
    assert not unmet_restore_precondition(CONFIRM, observed)
    return replace(observed, record=replace(observed.record, recovery=written_by(plan)))


@pytest.mark.parametrize(
    "observed",
    [silent("ab"), recreated("abc"), ran_before(silent("abc")), terminating(silent("abc"), "a"), lost("abc")],
    ids=["unexamined-pvc", "member-responds", "imported", "terminating-pvc", "not-recreated"],
)
def test_cluster_does_not_start_over_without_evidence(observed):
    assert "StartingOver" not in reasons(observed)
    assert unmet_restore_precondition(CONFIRM, observed)


def test_no_member_may_start_empty_before_the_backups_were_searched():
    observed = started_over(snapshots=SCHEDULES)
    assert (next_record(observed).existing, desired_replicas(observed)) == (True, 0)


def test_cluster_without_backups_starts_empty_unless_a_pvc_was_exchanged():
    observed = started_over()
    assert next_record(observed).may_start_empty("db-0")
    exchanged = (replace(observed.claims[0], uid="imported"), *observed.claims[1:])
    assert next_record(replace(observed, claims=exchanged)).is_placeholder


def test_minority_is_rebuilt_without_permission_only_if_there_never_was_a_quorum():
    served = listing(A)
    assert not first_start_was_interrupted(recreated("bc", served))
    unstarted = replace(served, members=tuple(replace(member, started=False) for member in served.members))
    observed = recreated("bc", unstarted)
    assert first_start_was_interrupted(observed)
    replaced = (observed.claims[0], *(replace(pvc, created_at=3600.0) for pvc in observed.claims[1:]))
    assert not first_start_was_interrupted(replace(observed, claims=replaced))


def test_superseded_primary_is_not_recovered_automatically():
    observed = lost("abc", since=900.0, snapshots=SCHEDULES, **ALLOWED)
    assert reasons(observed) == ["Verifying"]
    promotion = Promotion(cluster="dr/db", timeline="1-a", revision=7, time="2027-01-01T00:00:00Z")
    streamer = ObservedStreamer(name="stream", uid="u", schedule="daily", report=StreamReport(promotion=promotion))
    (reason,) = analyze(replace(observed, streams=ObservedStreams(streamers=(streamer,)))).reasons
    assert (reason.code, "triad.dev/ignore-promotion" in reason.message) == ("QuorumLost", True)


@pytest.mark.parametrize(("cluster_id", "restored"), [(7, False), (8, True)])
def test_interrupted_restore_counts_only_if_the_members_have_its_data(cluster_id, restored):
    history = DataHistory(serial=1, incoming=Ancestry(forks=(Fork(("parent",)),)), replaced_cluster=7)
    observed = cluster("a")
    claims = (replace(observed.claims[0], history=history),)
    record = next_record(replace(observed, record=None, claims=claims, cluster_id=cluster_id))
    assert (record.recovery.history.ancestry == history.incoming) == restored
