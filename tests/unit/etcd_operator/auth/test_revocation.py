"""Which changes can leave a revoked watch open, and the restarts that end it."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import AuthObservation, Grant, LiveAuth, ManagedAuth
from etcd_operator.auth.revocation import revokes_reading
from etcd_operator.auth.watches import with_watch_restarts
from etcd_operator.cluster import calls
from tests.support.etcd.observations import cluster, next_actions
from tests.support.etcd.operations import outside_window

READ = Grant(b"b", b"d", "READWRITE")
WRITE = Grant(b"w", b"", "WRITE")
LIVE = LiveAuth(
    enabled=True,
    users={"root": frozenset({"root"}), "reader": frozenset({"read"}), "writer": frozenset({"write"})},
    roles={"read": frozenset({READ}), "unused": frozenset({READ}), "write": frozenset({WRITE})},
)


@pytest.mark.parametrize(
    "changes",
    [
        [calls.DeleteUser("reader")],
        [calls.DeleteUser("reader"), calls.AddUser("reader"), calls.GrantRole("reader", "read")],
        [calls.SetPassword("reader")],
        [calls.SetPassword("root")],
        [calls.RevokeRole("reader", "read")],
        [calls.DeleteRole("read")],
        [calls.GrantPermission("read", replace(READ, access="WRITE"))],
        [calls.GrantPermission("read", replace(READ, end=b"c")), calls.RevokePermission("read", READ)],
    ],
)
def test_losing_a_readable_key_or_a_login_revokes_reading(changes):
    assert revokes_reading(LIVE, changes)


@pytest.mark.parametrize(
    "changes",
    [
        [calls.AddUser("new"), calls.GrantRole("new", "read")],
        [calls.DeleteUser("writer"), calls.DeleteRole("write")],
        [calls.DeleteRole("unused")],
        [calls.GrantPermission("read", replace(READ, access="READ"))],
        [calls.GrantPermission("read", replace(READ, key=b"a")), calls.RevokePermission("read", READ)],
        [calls.GrantRole("reader", "unused"), calls.RevokeRole("reader", "read")],
        [calls.DeleteUser("reader"), calls.DisableAuth()],
    ],
)
def test_other_changes_need_no_restart(changes):
    assert not revokes_reading(LIVE, changes)


def test_enabling_authentication_revokes_anonymous_watches():
    disabled = replace(LIVE, enabled=False)
    assert revokes_reading(disabled, [calls.EnableAuth()])
    assert not revokes_reading(disabled, [calls.DeleteUser("reader")])


def watched(observed, members):
    uids = frozenset(f"pod-{member}" for member in members)
    auth = AuthObservation(managed=ManagedAuth(watched_pods=uids))
    return with_watch_restarts(replace(observed, auth=auth), uids)


def risk(observed):
    return "".join(c.message for c in analyze(observed).conditions if c.reason == "RevocationPending")


def test_only_a_watched_member_restarts_and_no_window_delays_it():
    observed = outside_window(watched(cluster(), "b"))
    assert next_actions(observed) == ["RestartMember db-1"]
    assert "to end the watches" in analyze(observed).reasons[0].message
    assert "from db-1. The operator ends it" in risk(observed)


def test_restart_waits_while_it_would_cost_the_quorum():
    observed = watched(cluster(down="c"), "b")
    assert next_actions(observed) == []
    assert "db-1" in risk(observed)


@pytest.mark.parametrize("members", ["a", "ab"])
def test_small_cluster_is_not_interrupted(members):
    observed = watched(cluster(members), members)
    assert next_actions(observed) == []
    assert "triad restart" in risk(observed)


def test_replaced_pod_is_no_longer_reported():
    observed = watched(cluster(), "z")
    assert (next_actions(observed), risk(observed)) == ([], "")
