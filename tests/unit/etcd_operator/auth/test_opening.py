"""The client Service of members that start on existing data opens only after the revocations."""

import pytest
from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import RESTORED_PASSWORD_VERSION, AuthObservation, Grant, LiveAuth, ManagedAuth
from etcd_operator.auth.rules import pending_update
from etcd_operator.cluster.calls import DeleteUser
from etcd_operator.restore.recovery import ActiveRebuild
from tests.support.etcd.observations import cluster
from tests.support.etcd.operations import conditions, hibernated, recovering
from tests.unit.etcd_operator.membership.test_first_start import assert_applied_before, is_closed
from tests.unit.etcd_operator.restore.test_stages import under_way

APP = {"name": "app", "roles": ["app"], "passwordSecret": {"name": "app"}}
ROLE = {"name": "app", "permissions": [{"key": "a", "access": "ReadWrite"}]}
LOGIN = {"passwordLogin": True, "rootPasswordSecret": {"name": "root"}}
VERSIONS = {"root": "1", "app": "1"}
NAMES = frozenset(VERSIONS)
MANAGED = ManagedAuth(users=NAMES, roles=NAMES, passwords=VERSIONS, enabled=True)
LIVE = LiveAuth(
    enabled=True,
    users={name: frozenset({name}) for name in NAMES},
    roles={"root": frozenset(), "app": frozenset({Grant(b"a", b"", "READWRITE")})},
)
REVOCATIONS = {
    "deleted user": {"users": []},
    "role taken away": {"users": [APP | {"roles": []}]},
    "permission removed": {"roles": [{"name": "app"}]},
    "permission narrowed": {"roles": [ROLE | {"permissions": [{"key": "a", "access": "Read"}]}]},
    "new password": {"secrets": VERSIONS | {"app": "2"}},
    "authentication off": {"live": replace(LIVE, enabled=False)},
}


def secured(service, *, users=(APP,), roles=(ROLE,), live=LIVE, secrets=VERSIONS, **symptoms):
    observed = cluster(auth={"users": list(users), "roles": list(roles), **LOGIN}, **symptoms)
    auth = AuthObservation(live=live, managed=MANAGED, secrets=secrets)
    return replace(observed, auth=auth, client_service=service)


def down(service):
    return secured(service, live=None, known=False, down="abc")


@pytest.mark.parametrize("requested", [True, False])
def test_service_closes_before_a_hibernated_cluster_starts(requested):
    observed = hibernated(down(ServiceState.OPEN), requested=requested)
    assert is_closed(observed)
    assert_applied_before(observed, "db-client", "db")


@pytest.mark.parametrize("service", ServiceState)
def test_recreated_cluster_starts_closed(service):
    assert is_closed(replace(down(service), record=None, stateful_set=None, pods=()))


def test_rebuild_closes_the_service():
    rebuild = ActiveRebuild(
        id="r", stage="Stopping", survivor="db-0", member=0x100, volume="claim-a", before=1, lost=()
    )
    assert is_closed(recovering(down(ServiceState.OPEN), rebuild=rebuild))


@pytest.mark.parametrize("change", REVOCATIONS.values(), ids=REVOCATIONS)
def test_service_stays_closed_while_a_revocation_is_pending(change):
    observed = secured(ServiceState.CLOSED, **change)
    assert is_closed(observed)
    assert conditions(observed)["Available"] == ("False", "ServiceClosed")


@pytest.mark.parametrize("users", [[APP], [APP, {"name": "new", "roles": ["app"]}]])
def test_service_opens_once_nothing_is_left_to_revoke(users):
    assert not is_closed(secured(ServiceState.CLOSED, users=users))


@pytest.mark.parametrize(
    ("service", "version", "changes"),
    [
        (ServiceState.CLOSED, RESTORED_PASSWORD_VERSION, (DeleteUser("app"),)),
        (ServiceState.CLOSED, "1", ()),
        (ServiceState.OPEN, RESTORED_PASSWORD_VERSION, ()),
    ],
)
def test_user_without_its_secret_loses_only_a_recovered_password(service, version, changes):
    observed = secured(service, secrets={})
    managed = replace(MANAGED, passwords=dict.fromkeys(NAMES, version))
    observed = replace(observed, auth=replace(observed.auth, managed=managed, unreadable_passwords=NAMES))
    assert pending_update(observed, LIVE).changes == changes
    assert is_closed(observed) == bool(changes)


def test_service_stays_closed_while_the_users_cannot_be_read():
    assert is_closed(secured(ServiceState.CLOSED, live=None))


def test_restored_members_that_reject_the_root_password_stay_closed_and_say_why():
    observed = replace(under_way(down(ServiceState.CLOSED), "Restoring"), denying=("db-0",))
    assert is_closed(observed)
    found = {condition.type: condition for condition in analyze(observed).conditions}
    assert (found["Available"].reason, found["Degraded"].reason) == ("ServiceClosed", "OperatorDenied")


@pytest.mark.parametrize("service", [ServiceState.OPEN, ServiceState.MISSING])
@pytest.mark.parametrize("change", [*REVOCATIONS.values(), {"live": None}, {"live": None, "known": False}])
def test_running_cluster_is_never_closed(service, change):
    assert not is_closed(secured(service, **change))


def test_cluster_returns_from_an_outage_without_the_operator():
    assert not is_closed(replace(down(ServiceState.OPEN), pods=()))


def test_cluster_without_authentication_stays_open_in_hibernation():
    assert not is_closed(hibernated(replace(cluster(), client_service=ServiceState.OPEN)))
