"""What a cluster requests and reports for its EtcdUser resources."""

import pytest
from msgspec.structs import replace

from common.features.users.observation import Account, Accounts
from common.sdk import Key
from etcd_operator.analyze import analyze
from etcd_operator.api.v1_security import Permission
from etcd_operator.api.v1_user import KIND, EtcdUserSpec
from etcd_operator.auth.observation import AuthObservation, LiveAuth, ManagedAuth, merged_grants
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from etcd_operator.users.observation import grants_digest
from tests.support.etcd.observations import cluster

NAME = "shop.cart.0123456789abcdef"
NAMES = frozenset({NAME})
SPEC = EtcdUserSpec(cluster_name="db", permissions=[Permission(key="/cart")], login="Password")
GRANTS = merged_grants(SPEC.permissions)
CART = Account(key=Key(KIND.key, "shop", "cart"), username=NAME, spec=SPEC, secret="cart-etcd", password_version="1")
INVALID = {"maintenance": {"defragmentation": {"mode": "Schedule"}}}


def plan_for(*admitted, unreadable=(), enabled=True, busy_seconds=0, **fields):
    """Return the plan of a cluster that has applied CART."""
    observed = cluster("abc", **{"auth": {}, "tls": {"mode": "Own"}} | fields)
    managed = ManagedAuth(users=NAMES, roles=NAMES, passwords={NAME: "1"}, account_grants={NAME: grants_digest(GRANTS)})
    live = LiveAuth(enabled=enabled, users={NAME: NAMES}, roles={NAME: GRANTS}) if observed.leader else None
    auth = AuthObservation(live=live, managed=managed, accounts=Accounts(admitted=admitted, unreadable=unreadable))
    tls = TlsObservation(config=desired_tls_config("db", observed.spec.tls), cert_manager_installed=True)
    return analyze(replace(observed, auth=auth, tls=tls, now=1000, unsettled_since=1000 - busy_seconds))


def risks(plan):
    return [condition.reason for condition in plan.conditions if condition.type == "AtRisk"]


def changes(plan):
    return [change for step in plan.steps for change in getattr(step.action, "differences", ())]


def test_revocation_comes_before_other_changes():
    assert changes(plan_for())[0] == f"DeleteUser {NAME}"
    assert risks(plan_for()) == []


def test_revocation_goes_on_while_the_api_server_rejects_other_objects():
    assert [step.healing for step in plan_for().steps if hasattr(step.action, "differences")] == [True]


@pytest.mark.parametrize("obstacle", [{"paused": True}, {"down": "abc"}, INVALID, {"busy_seconds": 61}])
def test_revocation_that_cannot_be_carried_out_is_reported(obstacle):
    narrowed = replace(CART, spec=replace(SPEC, permissions=[Permission(key="/cart", access="Read")]))
    for admitted in ([], [narrowed], [replace(CART, password_version="2")]):
        assert risks(plan_for(*admitted, **obstacle)) == ["RevocationPending"]
    assert risks(plan_for(CART, **obstacle)) == []


def test_account_of_an_unreadable_namespace_stays_and_is_reported():
    plan = plan_for(unreadable=("shop",))
    assert NAME not in str(changes(plan))
    assert risks(plan) == ["UsersUnreadable"]


def test_account_keeps_a_password_that_cannot_be_read():
    assert NAME not in str(changes(plan_for(replace(CART, password_version=""))))


def test_accounts_without_authentication_are_reported():
    assert risks(plan_for(CART, enabled=False, auth=None)) == ["AuthenticationDisabled"]


@pytest.mark.parametrize(("login", "common_name"), [("Certificate", NAME), ("Password", None)])
def test_certificate_is_requested_after_all_other_steps(login, common_name):
    account = replace(CART, spec=replace(SPEC, login=login))
    certificate = plan_for(account, tls={"mode": "CertManager", "issuerRef": {"name": "ca"}}).steps[-1].action.object
    assert certificate["metadata"]["namespace"] == "default"
    assert certificate["spec"]["secretName"] == "db-user-0123456789abcdef"
    assert certificate["spec"].get("commonName") == common_name
