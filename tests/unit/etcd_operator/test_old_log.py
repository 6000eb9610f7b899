"""Requests of the v2 API in the raft log, which 3.6 and 3.7 cannot read: seen with real members of each."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from etcd_operator.observation import Observation
from etcd_operator.record import STILL_WRITTEN, read
from tests.support.etcd.observations import applied, cluster, next_actions
from tests.unit.etcd_operator.test_minor_changes import UP, image, said


def from_3_4(log: int | None, **wish: Any) -> Observation:
    """At 3.5, and what the record says of the log."""
    seen = cluster("abc", **{**UP, **wish})
    assert seen.record is not None
    return msgspec.structs.replace(seen, record=msgspec.structs.replace(seen.record, v2_log=log))


def flags(seen: Observation) -> list[str]:
    return list(applied(seen, "StatefulSet")["spec"]["template"]["spec"]["containers"][0]["args"])


def v2_log(seen: Observation) -> int | None:
    return read(dict(applied(seen, "ConfigMap")["data"])).v2_log


def test_it_is_written_down_how_far_the_log_holds_requests_of_the_v2_api() -> None:
    assert v2_log(cluster(made="3.4.23", version="3.4.23")) == STILL_WRITTEN
    assert v2_log(cluster(made="3.5.35", version="3.5.35")) is None
    mixed = cluster("abc", made="3.5.35", version="3.5.35", runs={"a": "3.4.23"})
    assert v2_log(mixed) == STILL_WRITTEN
    assert v2_log(from_3_4(STILL_WRITTEN, version="3.5.35")) == 10_000
    assert v2_log(from_3_4(STILL_WRITTEN, version="3.5.35", down="c")) == STILL_WRITTEN
    assert v2_log(from_3_4(77, version="3.5.35")) == 77
    assert v2_log(from_3_4(77, made="3.6.16")) == 77
    assert v2_log(from_3_4(77, made="3.7.3", version="3.7.3")) is None
    assert v2_log(from_3_4(77, made="3.7.3", version="3.7.3", runs={"a": "3.6.16"})) == 77


def at_3_6(log: int | None, noted: tuple[int, int] | None, **wish: Any) -> Observation:
    seen = cluster("abc", **{"made": "3.6.16", "version": "3.7.3", **wish})
    assert seen.record is not None
    return msgspec.structs.replace(seen, record=msgspec.structs.replace(seen.record, v2_log=log, line=noted))


def test_who_arrives_at_3_6_while_a_member_is_away_has_them_all_the_same() -> None:
    """The record says 3.6 from then on, so nobody would ask again."""
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", down="c")) == STILL_WRITTEN
    assert v2_log(at_3_6(STILL_WRITTEN, (3, 6), version="3.6.16")) == 10_000


def test_while_they_speak_3_5_the_one_that_is_away_may_write_more_of_them() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16", spoken="3.5", down="c")) is None


def test_what_was_born_before_3_6_has_such_requests_too_and_3_7_reads_none() -> None:
    assert v2_log(at_3_6(None, (3, 5), version="3.6.16")) == 10_000
    assert v2_log(at_3_6(None, (3, 6), version="3.6.16")) is None
    assert v2_log(at_3_6(None, None, version="3.6.16")) is None
    seen = at_3_6(9_000, (3, 6))
    assert (image(seen), next_actions(seen)) == ("3.6.16", ["TurnLog 19500"])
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
    seen = from_3_4(9_000)
    assert (image(seen), next_actions(seen)) == ("3.5.35", ["TurnLog 10500"])
    assert "requests of the v2 API" in said(seen, "UpgradeWaits")
    assert next_actions(from_3_4(STILL_WRITTEN)) == ["TurnLog 11500"]
    assert image(from_3_4(8_500)) == "3.6.16"
    assert next_actions(from_3_4(9_000, down="b")) == []
    assert image(from_3_4(9_000, version="3.5.36")) == "3.5.36"


@pytest.mark.parametrize(("revision", "to"), [(1, "3.4.23"), (2, "3.5.35")])
def test_3_4_is_not_left_before_a_first_key_was_written(revision: int, to: str) -> None:
    seen = cluster(made="3.4.23", version="3.5.35")
    members = tuple(msgspec.structs.replace(m, revision=revision) for m in seen.members)
    assert image(msgspec.structs.replace(seen, members=members)) == to
