"""When users and roles are reconciled, and when `spec.auth` is rejected."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Refused
from common.features.certificates.observation import ObservedCertificate
from common.resources.fields import PasswordSource
from etcd_operator.analyze import analyze
from etcd_operator.auth.login import with_passwords
from etcd_operator.auth.observation import AuthObservation, LiveAuth, ManagedAuth
from etcd_operator.auth.rules import auth_blocker, sync_auth, validate_auth
from etcd_operator.cluster.calls import ChangeAuth, ConfirmLoss, CreateRootPassword
from etcd_operator.cluster.health import steady_state
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_restore_precondition
from etcd_operator.cluster.status import build_conditions
from etcd_operator.restore.recovery import RecoveryState
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from tests.support.etcd.observations import cluster, new, next_actions

OWN = {"mode": "Own"}


def with_auth(auth: dict[str, Any], there: AuthObservation | None = None, **fields: Any) -> Observation:
    observed = cluster("abc", auth=auth, tls=fields.pop("tls", OWN), **fields)
    tls = TlsObservation(config=desired_tls_config("db", observed.spec.tls))
    return msgspec.structs.replace(observed, tls=tls, auth=there or AuthObservation(live=LiveAuth()))


def edited(observed: Observation) -> Observation:
    return msgspec.structs.replace(observed, spec_before_edit=cluster("abc").spec)


def todo(observed: Observation) -> list[Any]:
    plan = sync_auth(observed)
    return [] if plan is None else [s.action for s in plan.steps]


def test_root_password_is_generated_first() -> None:
    assert todo(with_auth({}, AuthObservation(live=LiveAuth(), missing=("db-root",)))) == [
        CreateRootPassword("db-root")
    ]


def test_all_differences_are_applied_in_one_call() -> None:
    (call,) = todo(with_auth({"users": [{"name": "app"}]}))
    assert isinstance(call, ChangeAuth)
    assert call.differences == ("AddRole root", "AddUser root", "GiveRole root root", "AddUser app", "Enable")


def test_failing_auth_change_does_not_block_remediation() -> None:
    """Steps after a failed one do not run, and etcd may keep rejecting a change."""
    assert next_actions(with_auth({}, lost="b"))[-2:] == ["RemoveMember db-1", "ChangeAuth"]


def test_auth_changes_do_not_wait_for_pvc_expansion() -> None:
    observed = with_auth({}, storage={"size": "16Gi"})
    claims = tuple(msgspec.structs.replace(c, capacity=8 << 30) for c in observed.claims)
    assert next_actions(msgspec.structs.replace(observed, claims=claims))[-2:] == ["ChangeAuth", "GrowClaim"]


@pytest.mark.parametrize("permission", [{"key": "b", "rangeEnd": "a"}, {"key": "a", "rangeEnd": "a"}, {"key": ""}])
def test_invalid_key_range_is_reported(permission: dict[str, Any]) -> None:
    """Otherwise users would never be created and authentication never enabled, with no explanation."""
    plan = sync_auth(with_auth({"roles": [{"name": "ops", "permissions": [permission]}]}))
    assert plan is not None
    assert ([r.code for r in plan.reasons], plan.steps) == (["InvalidPermission"], ())
    assert "spec.auth.roles ops" in plan.reasons[0].message


@pytest.mark.parametrize("permission", [{"key": "a", "rangeEnd": "b"}, {"key": "a"}, {"key": "", "prefix": True}])
def test_valid_key_range_is_applied(permission: dict[str, Any]) -> None:
    assert len(todo(with_auth({"roles": [{"name": "ops", "permissions": [permission]}]}))) == 1


def test_role_with_the_name_of_the_ownership_record_is_reported() -> None:
    plan = sync_auth(with_auth({"roles": [{"name": "triad.dev/managed"}]}))
    assert plan is not None
    assert ([r.code for r in plan.reasons], plan.steps) == (["InvalidPermission"], ())


def test_settled_auth_needs_no_call() -> None:
    assert todo(with_auth({}, AuthObservation(live=LiveAuth(enabled=True), settled=True))) == []


def test_edit_that_would_lock_the_operator_out_is_rejected() -> None:
    """The operator is root by its certificate, so a rollout would stall at the first member that ignores it."""
    there = AuthObservation(live=LiveAuth(enabled=True), managed=ManagedAuth(enabled=True), settled=True)
    open_to_all = {"mode": "Own", "clientAuthentication": False}
    with pytest.raises(Refused, match="to make the operator root, unless"):
        validate_auth(with_auth({}, there, tls=open_to_all))
    validate_auth(with_auth({}, there))


def test_auth_is_not_changed_without_quorum() -> None:
    assert todo(msgspec.structs.replace(with_auth({}), members=())) == []
    assert todo(with_auth({}, AuthObservation(live=None))) == []


def test_removing_spec_auth_disables_it_only_if_the_operator_enabled_it() -> None:
    observed = with_auth({}, AuthObservation(live=LiveAuth(enabled=True), managed=ManagedAuth(enabled=True)))
    spec = msgspec.structs.replace(observed.spec, auth=None)
    assert todo(msgspec.structs.replace(observed, spec=spec)) == [ChangeAuth(("Disable",))]
    manual = AuthObservation(live=LiveAuth(enabled=True))
    assert todo(msgspec.structs.replace(observed, spec=spec, auth=manual)) == []


def test_missing_password_is_reported() -> None:
    plan = sync_auth(with_auth({}, AuthObservation(live=LiveAuth(), unusable=("the Secret s has no password",))))
    assert plan is not None
    assert (plan.reasons[0].code, plan.steps) == ("PasswordMissing", ())


@pytest.mark.parametrize(
    ("auth", "message"),
    [
        ({"users": [{"name": "root"}]}, "rootPasswordSecret"),
        ({"roles": [{"name": "root"}]}, "remove it"),
        ({"users": [{"name": "app", "roles": ["other"]}]}, "role other is not in"),
        ({"roles": [{"name": "r", "permissions": [{"key": "a", "rangeEnd": "b", "prefix": True}]}]}, "not both"),
    ],
)
def test_inconsistent_auth_spec_is_rejected(auth: dict[str, Any], message: str) -> None:
    with pytest.raises(Refused, match=message):
        validate_auth(edited(with_auth(auth)))


@pytest.mark.parametrize(
    "mistake",
    [
        {"users": [{"name": "root"}]},
        {"roles": [{"name": "root"}]},
        {"roles": [{"name": "triad.dev/managed"}]},
        {"users": [{"name": "app", "roles": ["other"]}]},
        {"roles": [{"name": "r", "permissions": [{"key": "b", "rangeEnd": "a"}]}]},
        {"roles": [{"name": "r", "permissions": [{"key": "a", "rangeEnd": "b", "prefix": True}]}]},
        {"allowedNamespaces": [{"name": "shop", "permissions": [{"key": ""}]}]},
    ],
)
def test_mistake_is_rejected_in_an_edit_and_otherwise_does_not_block_a_revocation(mistake: dict[str, Any]) -> None:
    live = LiveAuth(enabled=True, users={"root": frozenset({"root"}), "leaver": frozenset()})
    managed = ManagedAuth(enabled=True, users=frozenset(live.users), passwords={"root": "1"})
    observed = with_auth(mistake, AuthObservation(live=live, managed=managed))
    with pytest.raises(Refused):
        validate_auth(edited(observed))
    plan = analyze(observed)
    (call,) = (step.action for step in plan.steps if isinstance(step.action, ChangeAuth))
    assert "DeleteUser leaver" in call.differences
    assert not [change for change in call.differences if change.startswith(("Allow", "GiveRole"))]
    assert "InvalidPermission" in [reason.code for reason in plan.reasons]


@pytest.mark.parametrize(
    "auth", [{"rootPasswordSecret": {"name": "s"}}, {"users": [{"name": "app", "passwordSecret": {"name": "s"}}]}]
)
def test_deleted_password_does_not_stop_remediation(auth: dict[str, Any]) -> None:
    managed = ManagedAuth(passwords={"root": "1", "app": "1"})
    observed = with_auth(auth, AuthObservation(live=LiveAuth(), managed=managed, missing=("s",)), lost="b")
    assert next_actions(observed)[-1] == "RemoveMember db-1"
    assert "PasswordMissing" in [condition.reason for condition in analyze(with_auth(auth, observed.auth)).conditions]


def test_missing_secret_is_reported_unless_the_operator_generates_it() -> None:
    validate_auth(edited(with_auth({}, AuthObservation(missing=("db-root",)))))
    with pytest.raises(Refused, match=r"spec\.auth refers to Secret s,"):
        validate_auth(edited(with_auth({}, AuthObservation(missing=("s",)))))


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"tls": {"mode": "Off"}}, "requires TLS"),
        ({"tls": {"mode": "Own", "clientAuthentication": False}}, "client certificates"),
        ({"tls": OWN, "version": "3.4.23"}, r"3\.5 or later"),
    ],
)
def test_new_cluster_is_rejected_if_auth_is_impossible(fields: dict[str, Any], message: str) -> None:
    with pytest.raises(Refused, match=message):
        validate_auth(new(auth={}, **fields))


def test_running_cluster_reports_impossible_auth_and_continues() -> None:
    observed = with_auth({}, tls={"mode": "Off"})
    validate_auth(observed)
    assert todo(observed) == []
    ignored = next(c for c in build_conditions(observed, steady_state(observed)) if c.type == "FieldsNotActedOn")
    assert "spec.auth (requires TLS" in ignored.message


def test_operator_certificate_must_have_the_common_name_root() -> None:
    observed = with_auth({}, tls={"mode": "Secrets", "serverSecret": "s", "clientSecret": "c"})
    other = msgspec.structs.replace(observed.tls, leaves={"client": ObservedCertificate(common_name="operator")})
    assert "common name root" in auth_blocker(msgspec.structs.replace(observed, tls=other))
    root = msgspec.structs.replace(observed.tls, leaves={"client": ObservedCertificate(common_name="root")})
    assert auth_blocker(msgspec.structs.replace(observed, tls=root)) == ""


def test_members_that_deny_access_are_not_considered_lost() -> None:
    """No volume matches the record, because the members were replaced manually while they denied access."""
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


def test_named_root_password_replaces_the_certificate() -> None:
    auth = {"rootPasswordSecret": {"name": "admin"}, "passwordLogin": True}
    validate_auth(new(auth=auth, tls={"mode": "Off"}))
    assert "Enable" in todo(with_auth(auth, tls={"mode": "Off"}))[0].differences


def test_operator_upgrade_does_not_enable_authentication_that_was_ignored() -> None:
    observed = with_auth({"rootPasswordSecret": {"name": "admin"}}, tls={"mode": "Off"})
    assert todo(observed) == []
    assert "passwordLogin" in auth_blocker(observed)


def test_removing_the_password_that_the_jobs_need_is_rejected() -> None:
    observed = with_auth({}, AuthObservation(managed=ManagedAuth(enabled=True)), tls={"mode": "Off"})
    with pytest.raises(Refused, match="rootPasswordSecret"):
        validate_auth(msgspec.structs.replace(observed, credentials=with_passwords(None, "uid", ["old"])))


def test_wrong_password_is_reported_although_the_members_show_their_status() -> None:
    """Members before 3.5.28 do."""
    there = AuthObservation(login=PasswordSource(name="admin"), denied=True)
    plan = analyze(with_auth({"rootPasswordSecret": {"name": "admin"}}, there, tls={"mode": "Off"}))
    degraded = next(c for c in plan.conditions if c.type == "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "OperatorDenied")
    assert "key password of Secret admin" in degraded.message


def test_authentication_of_an_imported_cluster_is_left_as_it_is() -> None:
    """The Bitnami image grants the role root without defining it."""
    live = LiveAuth(enabled=True, users={"root": frozenset({"root"})})
    there = AuthObservation(live=live, login=PasswordSource(name="admin"), secrets={"root": "uid/1"})
    observed = with_auth({"rootPasswordSecret": {"name": "admin"}}, there, tls={"mode": "Off"})
    assert todo(observed) == [ChangeAuth(("only the recorded state",))]
