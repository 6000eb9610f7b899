"""When users and roles are made, and when a wish for them is refused."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.certificates.observation import ObservedCertificate
from common.control.plan import Refused
from etcd_operator.act.preconditions import unmet_restore_precondition
from etcd_operator.analyze import analyze
from etcd_operator.observation.auth import AuthObservation, LiveAuth, ManagedAuth
from etcd_operator.observation.calls import ChangeAuth, ConfirmLoss, MakeRootPassword
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.recovery import RecoveryState
from etcd_operator.observation.tls import TlsObservation, desired_tls_config
from etcd_operator.rules.auth import auth_blocker, sync_auth, validate_auth
from etcd_operator.rules.health import steady_state
from etcd_operator.rules.status import build_conditions
from tests.support.etcd.observations import cluster, new, next_actions

OWN = {"mode": "Own"}


def asked(auth: dict[str, Any], there: AuthObservation | None = None, **fields: Any) -> Observation:
    observed = cluster("abc", auth=auth, tls=fields.pop("tls", OWN), **fields)
    tls = TlsObservation(config=desired_tls_config("db", observed.spec.tls))
    return msgspec.structs.replace(observed, tls=tls, auth=there or AuthObservation(live=LiveAuth()))


def todo(observed: Observation) -> list[Any]:
    plan = sync_auth(observed)
    return [] if plan is None else [s.action for s in plan.steps]


def test_root_gets_a_password_before_anything_else() -> None:
    assert todo(asked({}, AuthObservation(live=LiveAuth(), missing=("db-root",)))) == [MakeRootPassword("db-root")]


def test_what_differs_is_changed_in_one_call() -> None:
    (call,) = todo(asked({"users": [{"name": "app"}]}))
    assert isinstance(call, ChangeAuth)
    assert call.differences == ("AddRole root", "AddUser app", "AddUser root", "GiveRole root root", "Enable")


def test_what_etcd_refuses_holds_up_no_healing() -> None:
    """Such as a range that ends before it begins: the steps after one that fails are not tried."""
    assert next_actions(asked({}, lost="b"))[-2:] == ["RemoveMember db-1", "ChangeAuth"]


def test_no_user_waits_for_volumes_that_a_quota_does_not_let_grow() -> None:
    observed = asked({}, storage={"size": "16Gi"})
    claims = tuple(msgspec.structs.replace(c, capacity=8 << 30) for c in observed.claims)
    assert next_actions(msgspec.structs.replace(observed, claims=claims))[-2:] == ["ChangeAuth", "GrowClaim"]


@pytest.mark.parametrize("permission", [{"key": "b", "rangeEnd": "a"}, {"key": "a", "rangeEnd": "a"}, {"key": ""}])
def test_a_range_that_etcd_refuses_is_told(permission: dict[str, Any]) -> None:
    """Otherwise nobody would know why users are never made, and who is asking never checked."""
    plan = sync_auth(asked({"roles": [{"name": "ops", "permissions": [permission]}]}))
    assert plan is not None
    assert ([r.code for r in plan.reasons], plan.steps) == (["InvalidPermission"], ())
    assert "spec.auth.roles ops" in plan.reasons[0].message


@pytest.mark.parametrize("permission", [{"key": "a", "rangeEnd": "b"}, {"key": "a"}, {"key": "", "prefix": True}])
def test_a_range_that_etcd_takes_is_made(permission: dict[str, Any]) -> None:
    assert len(todo(asked({"roles": [{"name": "ops", "permissions": [permission]}]}))) == 1


def test_where_all_is_settled_nothing_is_done() -> None:
    assert todo(asked({}, AuthObservation(live=LiveAuth(enabled=True), settled=True))) == []


def test_the_operator_is_not_locked_out_by_an_edit() -> None:
    """It is root by its certificate. The first member that asked for none knew it no more: the roll stopped there."""
    there = AuthObservation(live=LiveAuth(enabled=True), managed=ManagedAuth(enabled=True), settled=True)
    open_to_all = {"mode": "Own", "clientAuthentication": False}
    with pytest.raises(Refused, match="connects as root by its own"):
        validate_auth(asked({}, there, tls=open_to_all))
    validate_auth(asked({}, there))


def test_without_a_quorum_nothing_is_done() -> None:
    assert todo(msgspec.structs.replace(asked({}), members=())) == []
    assert todo(asked({}, AuthObservation(live=None))) == []


def test_taken_out_of_the_resource_it_is_turned_off_where_the_operator_turned_it_on() -> None:
    observed = asked({}, AuthObservation(live=LiveAuth(enabled=True), managed=ManagedAuth(enabled=True)))
    spec = msgspec.structs.replace(observed.spec, auth=None)
    assert todo(msgspec.structs.replace(observed, spec=spec)) == [ChangeAuth(("Disable",))]
    by_hand = AuthObservation(live=LiveAuth(enabled=True))
    assert todo(msgspec.structs.replace(observed, spec=spec, auth=by_hand)) == []


def test_a_password_that_is_not_there_is_told() -> None:
    plan = sync_auth(asked({}, AuthObservation(live=LiveAuth(), unusable=("the Secret s has no password",))))
    assert plan is not None
    assert (plan.reasons[0].code, plan.steps) == ("PasswordMissing", ())


@pytest.mark.parametrize(
    ("auth", "said"),
    [
        ({"users": [{"name": "root"}]}, "rootPasswordSecret"),
        ({"roles": [{"name": "root"}]}, "take it out"),
        ({"users": [{"name": "app", "roles": ["other"]}]}, "no role other"),
        ({"roles": [{"name": "r", "permissions": [{"key": "a", "rangeEnd": "b", "prefix": True}]}]}, "not both"),
    ],
)
def test_a_wish_that_contradicts_itself_is_refused(auth: dict[str, Any], said: str) -> None:
    with pytest.raises(Refused, match=said):
        validate_auth(asked(auth))


def test_a_missing_secret_is_named_but_not_the_one_that_the_operator_makes() -> None:
    validate_auth(asked({}, AuthObservation(missing=("db-root",))))
    with pytest.raises(Refused, match="the Secret s is named by"):
        validate_auth(asked({}, AuthObservation(missing=("s",))))


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        ({"tls": {"mode": "Off"}}, "it needs TLS"),
        ({"tls": {"mode": "Own", "clientAuthentication": False}}, "certificates of clients"),
        ({"tls": OWN, "version": "3.4.23"}, r"3\.5 or later"),
    ],
)
def test_where_it_cannot_be_a_new_cluster_is_refused(fields: dict[str, Any], said: str) -> None:
    with pytest.raises(Refused, match=said):
        validate_auth(new(auth={}, **fields))


def test_where_it_cannot_be_a_running_cluster_is_told_and_goes_on() -> None:
    observed = asked({}, tls={"mode": "Off"})
    validate_auth(observed)
    assert todo(observed) == []
    told = next(c for c in build_conditions(observed, steady_state(observed)) if c.type == "FieldsNotActedOn")
    assert "spec.auth (it needs TLS" in told.message


def test_a_certificate_of_another_name_would_lock_the_operator_out() -> None:
    observed = asked({}, tls={"mode": "Secrets", "serverSecret": "s", "clientSecret": "c"})
    other = msgspec.structs.replace(observed.tls, leaves={"client": ObservedCertificate(common_name="operator")})
    assert "common name root" in auth_blocker(msgspec.structs.replace(observed, tls=other))
    root = msgspec.structs.replace(observed.tls, leaves={"client": ObservedCertificate(common_name="root")})
    assert auth_blocker(msgspec.structs.replace(observed, tls=root)) == ""


def test_members_that_tell_only_root_how_they_are_are_not_taken_for_lost() -> None:
    """By the record all volumes are others: a person replaced the members, one by one, while none could be asked."""
    schedule = {"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups"}}
    observed = cluster("abc", lost="abc", known=False, recovery={"quorumLoss": "Rebuild"}, snapshots=[schedule])
    assert observed.record is not None
    record = msgspec.structs.replace(observed.record, recovery=RecoveryState(doubted_since=1.0))
    denied = msgspec.structs.replace(observed, record=record, now=1000.0, denying=("db-0", "db-1"))
    plan = analyze(denied)
    assert [r.code for r in plan.reasons] == ["OperatorDenied"]
    assert "etcdctl --user root auth disable" in plan.reasons[0].message
    assert {c.type: c.status for c in plan.conditions}["Available"] == "Unknown"
    assert next_actions(denied) == []
    assert unmet_restore_precondition(ConfirmLoss(("db-0", "db-1")), denied)
