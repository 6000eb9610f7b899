"""Bootstrapping a new cluster."""

from __future__ import annotations

import msgspec
import pytest

from common.control.plan import Apply
from etcd_operator.analyze import NO_PODS_REQUEUE_SECONDS, analyze
from etcd_operator.cluster.state import ClusterRecord, decode_record
from etcd_operator.membership.observation import MemberPod, ObservedPvc
from tests.support.etcd.observations import applied, cluster, new, next_actions, reasons

ALL = "db-0=http://db-0.db.default.svc:2380,db-1=http://db-1.db.default.svc:2380,db-2=http://db-2.db.default.svc:2380"


def test_one_reconcile_creates_everything_with_the_member_list_first() -> None:
    plan = analyze(new())
    kinds = [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)]
    assert kinds == ["ConfigMap", "Service", "Service", "PodDisruptionBudget", "StatefulSet"]
    assert [s.alone for s in plan.steps] == [True, False, False, False, False]
    assert plan.requeue_after == NO_PODS_REQUEUE_SECONDS  # pod events trigger the next reconcile


def test_all_members_start_at_once_with_the_same_list() -> None:
    data = applied(new(), "ConfigMap")["data"]
    assert data == {"ETCD_INITIAL_CLUSTER": ALL, "ETCD_INITIAL_CLUSTER_STATE": "new"}
    spec = applied(new(), "StatefulSet")["spec"]
    assert (spec["replicas"], spec["podManagementPolicy"], spec["updateStrategy"]) == (
        3,
        "Parallel",
        {"type": "OnDelete"},
    )


def test_initial_member_list_stays_until_the_cluster_is_formed() -> None:
    first = decode_record(applied(new(size=3), "ConfigMap")["data"])
    observed = msgspec.structs.replace(new(size=5), record=first, pods=(MemberPod(name="db-0", ordinal=0, uid="p"),))
    assert applied(observed, "ConfigMap")["data"]["ETCD_INITIAL_CLUSTER"] == ALL
    assert applied(observed, "StatefulSet")["spec"]["replicas"] == 3
    assert reasons(observed) == ["Creating"]


def test_started_member_is_not_listed_under_its_pod_name() -> None:
    data = applied(cluster("abc"), "ConfigMap")["data"]
    names = [pair.partition("=")[0] for pair in data["ETCD_INITIAL_CLUSTER"].split(",")]
    assert names == ["member-100", "member-101", "member-102"]
    assert data["ETCD_INITIAL_CLUSTER_STATE"] == "existing"
    assert data["members"].splitlines()[0] == "db-0 100 claim-a voter"


def test_late_initial_member_can_still_join() -> None:
    data = applied(cluster("abc", unstarted="c"), "ConfigMap")["data"]
    assert "db-2=http://db-2" in data["ETCD_INITIAL_CLUSTER"]
    assert "db-1=http://db-1" not in data["ETCD_INITIAL_CLUSTER"]


def test_new_cluster_is_never_formed_over_existing_pvcs() -> None:
    claims = tuple(
        ObservedPvc(name=f"data-db-{i}", pod=f"db-{i}", ordinal=i, uid=f"c{i}", requested=8 << 30) for i in range(5)
    )
    observed = msgspec.structs.replace(new(size=3), claims=claims)
    data = applied(observed, "ConfigMap")["data"]
    assert data["ETCD_INITIAL_CLUSTER_STATE"] == "existing"
    assert not decode_record(data).may_start_empty("db-0")
    assert applied(observed, "StatefulSet")["spec"]["replicas"] == 5
    assert reasons(observed) == ["WaitingForMembers"]


def test_recreated_stateful_set_covers_all_pods_despite_an_ordinal_gap() -> None:
    observed = msgspec.structs.replace(cluster("ace", size=5, ephemeral=True, known=False), stateful_set=None, pods=())
    assert applied(observed, "StatefulSet")["spec"]["replicas"] == 5


def test_stale_stateful_set_cache_removes_no_pod() -> None:
    observed = cluster("abc", known=False, down="abc")
    assert observed.stateful_set is not None
    late = msgspec.structs.replace(observed, stateful_set=msgspec.structs.replace(observed.stateful_set, replicas=2))
    assert applied(late, "StatefulSet")["spec"]["replicas"] == 3


def test_recreated_config_map_lets_no_member_start_empty() -> None:
    observed = msgspec.structs.replace(cluster("abc", known=False, down="abc"), record=None)
    data = applied(observed, "ConfigMap")["data"]
    assert data["ETCD_INITIAL_CLUSTER_STATE"] == "existing"
    assert not any(decode_record(data).may_start_empty(f"db-{i}") for i in range(3))


def test_unreadable_config_map_is_decoded_conservatively() -> None:
    assert decode_record({}) == ClusterRecord((), True)
    assert decode_record(
        {"members": "rubbish\ndb-0 zz uid voter\ndb-1 1f uid voter", "cluster-id": "?"}
    ).volumes.keys() == {"db-1"}


def test_stuck_pod_with_an_outdated_template_is_recreated() -> None:
    stuck = MemberPod(name="db-0", ordinal=0, uid="p", outdated=True, failure_reason="ImagePullBackOff")
    fine = MemberPod(name="db-1", ordinal=1, uid="q", outdated=True)
    observed = msgspec.structs.replace(
        new(), record=decode_record(applied(new(), "ConfigMap")["data"]), pods=(stuck, fine)
    )
    assert next_actions(observed) == ["Delete Pod db-0"]


def test_pod_whose_empty_dir_may_hold_data_is_not_deleted() -> None:
    observed = cluster("abc", ephemeral=True, known=False, outdated="abc", down="abc")
    pods = tuple(msgspec.structs.replace(p, failure_reason="CrashLoopBackOff") for p in observed.pods)
    assert next_actions(msgspec.structs.replace(observed, pods=pods)) == []


@pytest.mark.parametrize(("silent_seconds", "degraded"), [(4.0, "Unknown"), (1000.0, "True")])
def test_first_start_is_not_reported_as_down(silent_seconds: float, degraded: str) -> None:
    observed = cluster("abc", silent="c")
    members = tuple(
        msgspec.structs.replace(m, pod_seconds=silent_seconds) if not m.alive else m for m in observed.members
    )
    plan = analyze(msgspec.structs.replace(observed, members=members))
    assert next(c.status for c in plan.conditions if c.type == "Degraded") == degraded
