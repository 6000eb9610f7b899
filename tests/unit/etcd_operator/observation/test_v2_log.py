"""Requests of the v2 API in the raft log, which 3.6 and 3.7 cannot read: seen with real members of each."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.state import V2_LOG_STILL_WRITTEN, decode_record
from tests.support.etcd.observations import applied, cluster, next_actions
from tests.unit.etcd_operator.rules.test_upgrade import UP, image, said


def from_3_4(log: int | None, **wish: Any) -> Observation:
    """At 3.5, and what the record says of the log."""
    observed = cluster("abc", **{**UP, **wish})
    assert observed.record is not None
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, v2_log=log))


def flags(observed: Observation) -> list[str]:
    return list(applied(observed, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"])


def v2_log(observed: Observation) -> int | None:
    return decode_record(dict(applied(observed, "ConfigMap")["data"])).v2_log


def test_it_is_written_down_how_far_the_log_holds_requests_of_the_v2_api() -> None:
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


def at_3_6(log: int | None, noted: tuple[int, int] | None, **wish: Any) -> Observation:
    observed = cluster("abc", **{"made": "3.6.16", "version": "3.7.3", **wish})
    assert observed.record is not None
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, v2_log=log, line=noted))


def test_who_arrives_at_3_6_while_a_member_is_away_has_them_all_the_same() -> None:
    """The record says 3.6 from then on, so nobody would ask again."""
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", down="c")) == V2_LOG_STILL_WRITTEN
    assert v2_log(at_3_6(V2_LOG_STILL_WRITTEN, (3, 6), version="3.6.16")) == 10_000


def test_while_they_speak_3_5_the_one_that_is_away_may_write_more_of_them() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", spoken="3.5", down="c")) is None


def test_what_was_born_before_3_6_has_such_requests_too_and_3_7_reads_none() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16")) == 10_000
    assert v2_log(at_3_6(None, (3, 6), version="3.6.16")) is None
    assert v2_log(at_3_6(None, None, version="3.6.16")) is None
    observed = at_3_6(9_000, (3, 6))
    assert (image(observed), next_actions(observed)) == ("3.6.16", ["TurnLog 19500"])
    assert next_actions(at_3_6(9_000, (3, 6), etcd={"snapshotCount": 200})) == []
    assert image(at_3_6(9_000, (3, 6), etcd={"snapshotCount": 200})) == "3.7.3"
    assert image(at_3_6(None, (3, 6))) == "3.7.3"


def test_such_a_cluster_takes_raft_snapshots_close_together_while_it_runs_3_5() -> None:
    assert "--snapshot-count=1000" in flags(cluster(made="3.4.23", version="3.5.35"))
    assert "--snapshot-count=1000" in flags(from_3_4(77, version="3.5.35", etcd={"snapshotCount": 50000}))
    assert "--snapshot-count=200" in flags(from_3_4(77, version="3.5.35", etcd={"snapshotCount": 200}))
    assert not any("snapshot-count" in f for f in flags(from_3_4(None, version="3.5.35")))
    assert not any("snapshot-count" in f for f in flags(from_3_4(9_999_999, made="3.6.16", version="3.6.16")))


def test_the_log_is_turned_on_before_3_6_reads_it() -> None:
    observed = from_3_4(9_000)
    assert (image(observed), next_actions(observed)) == ("3.5.35", ["TurnLog 10500"])
    assert "requests of the v2 API" in said(observed, "UpgradeWaits")
    assert next_actions(from_3_4(V2_LOG_STILL_WRITTEN)) == ["TurnLog 11500"]
    assert image(from_3_4(8_500)) == "3.6.16"
    assert next_actions(from_3_4(9_000, down="b")) == []
    assert image(from_3_4(9_000, version="3.5.36")) == "3.5.36"


@pytest.mark.parametrize(("revision", "to"), [(1, "3.4.23"), (2, "3.5.35")])
def test_3_4_is_not_left_before_a_first_key_was_written(revision: int, to: str) -> None:
    observed = cluster(made="3.4.23", version="3.5.35")
    members = tuple(msgspec.structs.replace(m, revision=revision) for m in observed.members)
    assert image(msgspec.structs.replace(observed, members=members)) == to
