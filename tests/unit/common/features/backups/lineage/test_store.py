import msgspec
import pytest

from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.store import claim_prefix, hand_over_prefix, read_inventory
from common.storage.failure import Failure
from common.text import epoch
from tests.support.lineage.bucket import MemoryBucket
from tests.support.lineage.records import at, branch, owner


@pytest.fixture
def bucket():
    bucket = MemoryBucket()
    claim_prefix(bucket, "p", owner("a"))
    return bucket


def claim(bucket, record):
    claim_prefix(bucket, "p", record.owner, ancestry=record.ancestry)


def ancestors(bucket, uid):
    lineage = Lineage(read_inventory(bucket, "p", ()))
    return [min(cluster) for cluster in lineage.ancestors(lineage.cluster(uid))]


@pytest.mark.parametrize("writer", [branch("b", 2, "a", 1, name="copy"), branch("b", 2, "unrelated", 1)])
def test_copy_or_namesake_with_other_data_changes_nothing(bucket, writer):
    before = dict(bucket.objects)
    with pytest.raises(Failure, match="PrefixTaken"):
        claim(bucket, writer)
    assert bucket.objects == before


def test_original_that_still_runs_keeps_the_prefix_until_it_is_restored_again(bucket):
    claim(bucket, branch("b", 2, "a", 1))
    claim_prefix(bucket, "p", owner("a"), now=epoch(at(3)))
    with pytest.raises(Failure, match="PrefixTaken"):
        claim(bucket, branch("b", 2, "a", 1))
    claim(bucket, branch("c", 4, "a", 3))
    assert ancestors(bucket, "c") == ["a"]


def test_handover_alone_is_no_evidence_of_a_restore(bucket):
    hand_over_prefix(bucket, "p", owner("b"))
    claim_prefix(bucket, "p", owner("b"))
    assert ancestors(bucket, "b") == []


def rewrite_marker_as_released(bucket):
    """After a rollback, the Job of a release drops the fields that it does not know."""
    marker = msgspec.json.decode(bucket.read("p/.owner.json"))
    del marker["hasBranches"]
    bucket.write("p/.owner.json", msgspec.json.encode(marker))


def test_rollback_does_not_turn_a_handover_into_a_restore(bucket):
    hand_over_prefix(bucket, "p", owner("b"))
    rewrite_marker_as_released(bucket)
    assert ancestors(bucket, "b") == []
    claim_prefix(bucket, "p", owner("b"))
    assert ancestors(bucket, "b") == []


def test_rollback_does_not_make_the_previous_owner_an_ancestor(bucket):
    claim(bucket, branch("b", 2, "a", 1))
    claim(bucket, branch("c", 4, "a", 1))
    rewrite_marker_as_released(bucket)
    hand_over_prefix(bucket, "p", owner("d"))
    assert ancestors(bucket, "c") == ["a"]


def test_ancestry_in_a_released_marker_survives_its_replacement(bucket):
    released = {"uid": "b", "namespace": "ns", "name": "db", "clusterId": "1", "predecessors": ["a"]}
    bucket.write("p/.owner.json", msgspec.json.encode(released))
    claim(bucket, branch("c", 4, "b", 3))
    assert ancestors(bucket, "c") == ["b", "a"]


@pytest.mark.parametrize("body", [b"", b"[1]", b'{"owner":{"uid":"x"},"ancestry":{"time":"2026-13-45T00:00:00Z"}}'])
def test_damaged_record_affects_only_itself(bucket, body):
    bucket.write("p/.lineage/0.branch", body)
    claim(bucket, branch("b", 2, "a", 1))
    assert ancestors(bucket, "b") == ["a"]
