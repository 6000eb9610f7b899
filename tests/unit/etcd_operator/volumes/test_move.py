"""What starts a volume move and what blocks it. tests/world/etcd/test_operations.py runs whole moves."""

import pytest
from msgspec.structs import replace

from common.workload.move_record import ANNOTATION
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Storage, pvc_spec
from tests.support.etcd.observations import applied, cluster, next_actions, reasons, terminating

MIB = 1 << 20
SMALL = {"size": "1Gi"}


def recorded(observed, database=0):
    """The reconcile after the edit."""
    members = tuple(replace(member, db_size=database * MIB) for member in observed.members)
    edited = replace(observed, storage_before_edit=Storage(), members=members)
    annotations = {ANNOTATION: analyze(edited).annotations[ANNOTATION]}
    return replace(edited, storage_before_edit=None, meta=replace(observed.meta, annotations=annotations))


def moving(members, **fields):
    """The StatefulSet was recreated, and any fourth member has a new volume."""
    observed = cluster(members, size=3, storage=SMALL, **fields)
    claims = tuple(replace(c, requested=1024 * MIB) if c.ordinal == 3 else c for c in observed.claims)
    observed = recorded(replace(observed, claims=claims))
    return replace(
        observed, stateful_set=replace(observed.stateful_set, requested_claim_spec=pvc_spec(observed.spec.storage))
    )


@pytest.mark.parametrize("storage", [SMALL, {"storageClassName": "fast"}])
def test_operator_upgrade_starts_no_move(storage):
    plan = analyze(cluster(storage=storage))
    assert (plan.annotations[ANNOTATION], plan.reasons) == (None, ())
    assert "any edit of the spec starts the move" in next(
        c.message for c in plan.conditions if c.type == "FieldsNotActedOn"
    )


def test_size_that_an_earlier_release_rejected_stays_rejected_until_the_next_edit():
    observed = replace(cluster(storage=SMALL), storage_before_edit=Storage(), shrinking_refused=True)
    plan = analyze(observed)
    assert plan.reasons[0].code == "StorageShrinks"
    assert ANNOTATION not in plan.annotations


def test_move_to_a_named_volume_is_refused():
    named = {"claimSpec": {"volumeName": "disk-1", "resources": {"requests": {"storage": "1Gi"}}}}
    plan = analyze(replace(cluster(storage=named), storage_before_edit=Storage()))
    assert plan.rejects_spec
    assert plan.reasons[0].message.startswith("spec.storage.claimSpec.volumeName: ")


def test_members_without_learners_are_not_moved():
    assert reasons(cluster(storage=SMALL, version="3.3.27", made="3.3.27"))[0] == "StorageShrinks"


def test_nothing_changes_until_the_move_is_recorded():
    observed = cluster(storage=SMALL)
    assert next_actions(replace(observed, storage_before_edit=Storage())) == []
    assert next_actions(recorded(observed)) == ["Delete StatefulSet db"]


def test_data_that_does_not_fit_changes_nothing():
    observed = recorded(cluster(storage=SMALL), database=200)
    assert (next_actions(observed), reasons(observed)) == ([], ["DataDoesNotFit"])
    assert "needs 1047Mi" in analyze(observed).reasons[0].message


def test_quota_shrinks_with_the_volumes():
    observed = replace(recorded(cluster(storage=SMALL), database=100), stateful_set=None)
    arguments = applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"]
    assert f"--quota-backend-bytes={243 * MIB}" in arguments


def test_member_is_added_before_one_is_verified_and_removed():
    assert next_actions(moving("abc")) == ["AddLearner db-3"]
    assert next_actions(moving("abcd")) == ["VerifyCopies", "RemoveMember db-1"]


@pytest.mark.parametrize(
    "observed", [moving("abcd", down="c"), moving("abcd", behind="d"), terminating(moving("abcd"), "d")]
)
def test_no_member_is_removed_unless_all_others_keep_a_copy(observed):
    assert (next_actions(observed), reasons(observed)) == ([], ["MovingVolumes"])


def test_learner_on_a_volume_of_a_reverted_edit_starts_over():
    assert next_actions(moving("abcd", learner="b", unstarted="b")) == ["RemoveMember db-1"]
