"""What a restore or rebuild does about the users in its data."""

import msgspec
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.auth.observation import AuthObservation, LiveAuth, ManagedAuth, decode_managed_auth
from etcd_operator.quorum_loss.rules import recover_quorum
from etcd_operator.restore.auth import auth_reset
from etcd_operator.restore.auth_reset import AuthReset
from etcd_operator.restore.stages import restore
from tests.unit.etcd_operator.auth.test_rules import with_auth
from tests.unit.etcd_operator.quorum_loss.test_rules import rebuilding
from tests.unit.etcd_operator.restore.test_stages import applied, under_way, written_by

APP = {"users": [{"name": "app"}]}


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
    logs_in = with_auth(APP | {"rootPasswordSecret": {"name": "root"}, "passwordLogin": True}, tls={"mode": "Off"})
    assert auth_reset(logs_in) == AuthReset(keep=("app", "root"))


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
