"""v2 API requests in the Raft log, which 3.6 and 3.7 cannot read."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import V2_LOG_STILL_WRITTEN, decode_record
from tests.support.etcd.observations import applied, cluster, next_actions
from tests.unit.etcd_operator.upgrade.test_rules import UP, image, message_of


def from_3_4(log: int | None, **overrides: Any) -> Observation:
    """Return a 3.5 cluster whose record has this v2 log index."""
    observed = cluster("abc", **{**UP, **overrides})
    assert observed.record is not None
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, v2_log=log))


def flags(observed: Observation) -> list[str]:
    return list(applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"])


def v2_log(observed: Observation) -> int | None:
    return decode_record(dict(applied(observed, "ConfigMap")["data"])).v2_log


def test_last_v2_index_is_recorded() -> None:
    assert v2_log(cluster(made="3.4.23", version="3.4.23")) == V2_LOG_STILL_WRITTEN
    assert v2_log(cluster(made="3.5.35", version="3.5.35")) is None
    mixed = cluster("abc", made="3.5.35", version="3.5.35", runs={"a": "3.4.23"})
    assert v2_log(mixed) == V2_LOG_STILL_WRITTEN
    assert v2_log(from_3_4(V2_LOG_STILL_WRITTEN, version="3.5.35")) == 10_000
    assert v2_log(from_3_4(V2_LOG_STILL_WRITTEN, version="3.5.35", down="c")) == V2_LOG_STILL_WRITTEN
    assert v2_log(from_3_4(77, version="3.5.35")) == 77
    assert v2_log(from_3_4(77, made="3.6.16")) == 77
    assert v2_log(from_3_4(77, made="3.7.3", version="3.7.3")) is None
    assert v2_log(from_3_4(77, made="3.7.3", version="3.7.3", runs={"a": "3.6.16"})) == 77


def at_3_6(log: int | None, noted: tuple[int, int] | None, **overrides: Any) -> Observation:
    observed = cluster("abc", **{"made": "3.6.16", "version": "3.7.3", **overrides})
    assert observed.record is not None
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, v2_log=log, line=noted))


def test_v2_requests_are_recorded_when_3_6_is_reached_with_a_member_down() -> None:
    """The record says 3.6 afterwards, so the transition is not observed again."""
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", down="c")) == V2_LOG_STILL_WRITTEN
    assert v2_log(at_3_6(V2_LOG_STILL_WRITTEN, (3, 6), version="3.6.16")) == 10_000


def test_absent_member_may_write_more_v2_requests_at_3_5() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", spoken="3.5", down="c")) is None


def test_cluster_created_before_3_6_has_v2_requests_that_3_7_cannot_read() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16")) == 10_000
    assert v2_log(at_3_6(None, (3, 6), version="3.6.16")) is None
    assert v2_log(at_3_6(None, None, version="3.6.16")) is None
    observed = at_3_6(9_000, (3, 6))
    assert (image(observed), next_actions(observed)) == ("3.6.16", ["TurnLog 19500"])
    assert next_actions(at_3_6(9_000, (3, 6), etcd={"snapshotCount": 200})) == []
    assert image(at_3_6(9_000, (3, 6), etcd={"snapshotCount": 200})) == "3.7.3"
    assert image(at_3_6(None, (3, 6))) == "3.7.3"


def test_cluster_from_3_4_takes_frequent_raft_snapshots_at_3_5() -> None:
    assert "--snapshot-count=1000" in flags(cluster(made="3.4.23", version="3.5.35"))
    assert "--snapshot-count=1000" in flags(from_3_4(77, version="3.5.35", etcd={"snapshotCount": 50000}))
    assert "--snapshot-count=200" in flags(from_3_4(77, version="3.5.35", etcd={"snapshotCount": 200}))
    assert not any("snapshot-count" in f for f in flags(from_3_4(None, version="3.5.35")))
    assert not any("snapshot-count" in f for f in flags(from_3_4(9_999_999, made="3.6.16", version="3.6.16")))


def test_log_is_advanced_before_the_upgrade_to_3_6() -> None:
    observed = from_3_4(9_000)
    assert (image(observed), next_actions(observed)) == ("3.5.35", ["TurnLog 10500"])
    assert "past its v2 API requests" in message_of(observed, "UpgradeWaits")
    assert next_actions(from_3_4(V2_LOG_STILL_WRITTEN)) == ["TurnLog 11500"]
    assert image(from_3_4(8_500)) == "3.6.16"
    assert next_actions(from_3_4(9_000, down="b")) == []
    assert image(from_3_4(9_000, version="3.5.36")) == "3.5.36"


@pytest.mark.parametrize(("revision", "to"), [(1, "3.4.23"), (2, "3.5.35")])
def test_upgrade_from_3_4_waits_for_a_first_key(revision: int, to: str) -> None:
    observed = cluster(made="3.4.23", version="3.5.35")
    members = tuple(msgspec.structs.replace(m, revision=revision) for m in observed.members)
    assert image(msgspec.structs.replace(observed, members=members)) == to
