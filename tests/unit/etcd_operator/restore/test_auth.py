"""What a restore or rebuild does about the users in its data."""

import msgspec
import pytest
from msgspec.structs import replace

from common.sdk import Destination
from common.sdk.resources import PasswordSource
from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import AuthObservation, LiveAuth, ManagedAuth, decode_managed_auth
from etcd_operator.quorum_loss.rules import recover_quorum
from etcd_operator.restore import refresh
from etcd_operator.restore.auth import auth_reset
from etcd_operator.restore.auth_reset import ROOT_PASSWORD_FILE, AuthReset
from etcd_operator.restore.observation import REFRESH_FIELD, RestoreRequest, RestoreSource
from etcd_operator.restore.stages import restore
from tests.unit.etcd_operator.auth.test_rules import with_auth
from tests.unit.etcd_operator.quorum_loss.test_rules import rebuilding
from tests.unit.etcd_operator.restore.test_stages import applied, under_way, written_by

APP = {"users": [{"name": "app"}]}
LOGIN = PasswordSource(name="admin", key="root")


def logging_in(**observed):
    auth = APP | {"rootPasswordSecret": msgspec.to_builtins(LOGIN), "passwordLogin": True}
    return with_auth(auth, AuthObservation(login=LOGIN, **observed), tls={"mode": "Off"})


def test_reset_is_recorded_when_the_members_start():
    observed = with_auth(APP, AuthObservation(managed=ManagedAuth(former=frozenset({"leaver"}))), known=False)
    plan = analyze(under_way(replace(observed, pods=()), "Stopping", stopped=True))
    assert written_by(plan).restoring.auth == AuthReset(enable=True, unrecorded=("leaver",))


def test_recorded_reset_reaches_the_pods_as_it_is():
    reset = AuthReset(keep=("$(POD_NAME)",))
    pod = applied(under_way(with_auth(APP), "Restoring", auth=reset), "StatefulSet")["spec"]["template"]["spec"]
    (argument,) = (arg for arg in pod["initContainers"][-1]["args"] if arg.startswith("--reset-auth="))
    assert "$" not in argument
    assert msgspec.json.decode(argument.partition("=")[2], type=AuthReset) == reset


def test_declared_users_stay_if_the_operator_may_be_unable_to_recreate_them():
    assert auth_reset(logging_in(unreadable_passwords=frozenset({"root"}))) == AuthReset(keep=("app", "root"))


@pytest.mark.parametrize("staged", [False, True])
def test_the_pods_get_the_password_with_which_the_operator_logs_in(staged):
    reset = auth_reset(logging_in())
    assert reset == AuthReset(enable=True, root_password=LOGIN)
    observed = under_way(logging_in(), "Restoring", auth=reset, staged=staged)
    pod = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
    (mount,) = (one for one in pod["initContainers"][-1]["volumeMounts"] if one["name"] != "data")
    (secret,) = (one["secret"] for one in pod["volumes"] if one["name"] == mount["name"])
    (item,) = secret["items"]
    assert (secret["secretName"], item["key"]) == (LOGIN.name, LOGIN.key)
    assert f"{mount['mountPath']}/{item['path']}" == ROOT_PASSWORD_FILE


def test_a_refresh_says_that_it_lacks_the_root_password_and_does_not_start():
    observed = logging_in(unreadable_passwords=frozenset({"root"}))
    source = RestoreSource(destination=Destination(bucket="backups"))
    request = RestoreRequest(id="1", asked_by=REFRESH_FIELD, source=source)
    assert "rootPasswordSecret" in refresh._obstacle(observed, request)
    assert "rootPasswordSecret" in refresh._problem(observed, request)
    assert not refresh._problem(logging_in(), request)


def test_missing_secret_keeps_no_password_of_the_snapshot():
    assert auth_reset(with_auth(APP, AuthObservation(unusable=("no key",)))).keep == ()


def test_data_is_left_alone_without_managed_authentication():
    for observed in (with_auth(None), with_auth({"enabled": False}), with_auth(APP, tls={"mode": "Off"})):
        assert auth_reset(observed) is None


def test_restore_ends_once_the_users_are_back():
    observed = under_way(with_auth(APP), "Restoring", auth=AuthReset())
    assert restore(observed).steps == ()
    settled = AuthObservation(live=LiveAuth(enabled=True), settled=True)
    assert written_by(restore(replace(observed, auth=settled))).restoring is None


def test_passwords_are_set_again_after_a_rebuild_because_the_survivor_may_have_lagged():
    observed = replace(rebuilding("Stopping"), auth=AuthObservation(managed=ManagedAuth(passwords={"app": "2"})))
    written = recover_quorum(observed).steps[0].action.object
    assert decode_managed_auth(written["data"]).passwords == {"app": "restored"}
