"""The whole operation that follows an edit, for states and edits that the simulation does not produce."""

import msgspec
from msgspec.structs import replace

from common.engine.forecast.result import Forecast
from common.engine.forecast.templates import Templates
from common.features.certificates.observation import ObservedCA, ObservedCertificate
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA
from common.features.volumes.observation import StorageClasses
from etcd_operator.auth.observation import AuthObservation, LiveAuth, ManagedAuth
from etcd_operator.cli.forecast.simulation import predict
from etcd_operator.cli.forecast.templates import deployed_template
from etcd_operator.membership.observation import NOSPACE, Alarm
from etcd_operator.tls.objects import desired_certificates
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from tests.support.etcd.observations import KEY, cluster, spec, terminating

DEBUG = {"logLevel": "debug"}
SCHEDULES = [{"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}]


def templates_of(observed, **more):
    return Templates(desired={"db": deployed_template(observed)}, **more)


def edited(before, annotations=None, **fields):
    """Forecast an edit of these fields of the spec."""
    changed = spec(**fields)
    renamed = {f.encode_name: f.name for f in msgspec.structs.fields(changed)}
    after = replace(before.spec, **{renamed[name]: getattr(changed, renamed[name]) for name in fields})
    meta = replace(before.meta, annotations=annotations or {})
    return predict(replace(before, spec=after, meta=meta), templates_of(before))


def restarts(forecast):
    return "".join(restart.pod[-1] for restart in forecast.restarts)


def losses(forecast):
    return [(loss.name, loss.replicated) for loss in forecast.data_loss]


def with_own_ca(**fields):
    observed = cluster(tls={"mode": "Own"}, **fields)
    config = desired_tls_config(KEY.name, observed.spec.tls)
    life = {"not_before": 0.0, "not_after": 1e9}
    leaves = {
        part: ObservedCertificate(issuer="ca", subject=subject.digest, trust="1", fingerprint=part, **life)
        for part, subject in desired_certificates(KEY, observed.spec).subjects.items()
    }
    ca = ObservedCA(key_id="ca", trusted=("ca",), trust=1, **life)
    return replace(
        observed,
        tls=TlsObservation(config=config, authority=ca, leaves=leaves, deployed_trust="1"),
        stateful_set=replace(observed.stateful_set, tls_config=config, trust="1"),
        pods=tuple(replace(pod, trust="1") for pod in observed.pods),
    )


def test_unchanged_cluster_has_no_effects():
    assert edited(cluster()) == edited(with_own_ca()) == Forecast()


def test_leader_restarts_last_after_handing_over():
    forecast = edited(cluster(leader="b"), etcd=DEBUG)
    assert [(r.pod, r.wave) for r in forecast.restarts] == [("db-2", 1), ("db-0", 2), ("db-1", 3)]
    assert ["leader" in r.why for r in forecast.restarts] == [False, False, True]


def test_single_member_is_unavailable_during_its_restart():
    assert "unavailable" in edited(cluster("a"), etcd=DEBUG).messages[0]


def test_scale_down_deletes_pvcs_and_moves_the_leader():
    forecast = edited(cluster("abcde", leader="e"), size=3)
    assert forecast.removed == ("db-4", "db-3")
    assert sorted(losses(forecast)) == [("data-db-3", True), ("data-db-4", True)]
    assert forecast.messages == ("Leadership moves away from db-4 before it is removed.",)


def test_scale_up_clears_a_pvc_that_was_left_behind():
    before = cluster()
    left = replace(before.claims[0], name="data-db-3", pod="db-3", ordinal=3, uid="old")
    forecast = edited(replace(before, claims=(*before.claims, left)), size=4)
    assert (forecast.added, [name for name, _ in losses(forecast)]) == (("db-3",), ["data-db-3"])


def test_expansion_recreates_the_stateful_set_without_restarts():
    before = cluster()
    before = replace(before, claims=tuple(replace(pvc, capacity=pvc.requested) for pvc in before.claims))
    before = replace(before, stateful_set=replace(before.stateful_set, token="db-uid-of-db"))
    assert edited(before, storage={"size": "16Gi"}) == Forecast(
        messages=(
            "These PVCs are expanded to 16Gi, if their StorageClass allows it: data-db-0, data-db-1, data-db-2.",
            "Recreating StatefulSet db; its pods keep running.",
        )
    )
    fixed = replace(before, storage_classes=StorageClasses(fixed=frozenset({""})))
    assert edited(fixed, storage={"size": "16Gi"}).blocked.code == "VolumesCannotGrow"


def test_skipped_minor_is_blocked_but_the_rest_of_the_edit_rolls_out():
    forecast = edited(cluster(version="3.5.35", made="3.5.35"), version="3.7.3", etcd=DEBUG)
    assert "3.5.35 -> 3.6.16 -> 3.7.3" in forecast.blocked.message
    assert {restart.why.split(";")[0] for restart in forecast.restarts} == {"The pod template changes (args)"}


def test_upgrade_that_waits_for_a_snapshot_also_applies_the_template():
    before = cluster(snapshots=SCHEDULES)
    alone = edited(before, version="3.7.3")
    assert (restarts(alone), alone.restarts[0].why, alone.blocked) == (
        "210",
        "The version changes from 3.6.16 to 3.7.3",
        None,
    )
    assert "snapshot" in alone.messages[0]
    assert restarts(edited(before, version="3.7.3", etcd=DEBUG)) == "210"


def test_downgrade_also_applies_the_template():
    assert restarts(edited(cluster(), version="3.5.35", etcd=DEBUG)) == "210"


def test_immutable_fields_restart_nothing():
    forecast = edited(cluster(), storage={"ephemeral": True}, restoreFrom={"snapshotName": "old"})
    assert (forecast.restarts, forecast.data_loss) == ((), ())


def test_pod_that_cannot_start_restarts_first():
    forecast = edited(cluster(down="b", complaints={"b": "OOMKilled"}), resources={"limits": {"memory": "1Gi"}})
    assert (restarts(forecast), forecast.blocked) == ("120", None)


def test_stalled_rollout_is_blocked():
    forecast = edited(cluster(down="c", outdated="ab", complaints={"c": "ImagePullBackOff"}), service={})
    assert (forecast.blocked.code, restarts(forecast)) == ("RollStalled", "10")


def test_member_that_is_down_does_not_block_an_edit_without_effects():
    forecast = edited(cluster(down="b", complaints={"b": "OOMKilled"}), service={"type": "NodePort"})
    assert forecast == Forecast(messages=("The cluster is not healthy: No response from db-1; db-1: OOMKilled.",))


def test_rollout_waits_for_a_quorum():
    forecast = edited(cluster(known=False), etcd=DEBUG)
    assert (forecast.blocked.code, len(forecast.restarts)) == ("WaitingForMembers", 3)


def test_larger_quota_rolls_out_after_space_is_reclaimed():
    full = replace(cluster(), alarms=(Alarm(0x100, NOSPACE),))
    forecast = edited(full, etcd={"quotaBackend": "8Gi"})
    assert (restarts(forecast), forecast.blocked.code) == ("210", "MakingRoom")


def test_restart_releases_a_pvc_that_is_being_deleted():
    forecast = edited(terminating(cluster(), "b"), etcd=DEBUG)
    assert (restarts(forecast), losses(forecast), forecast.blocked) == ("210", [("data-db-1", True)], None)


def test_only_empty_dir_is_never_given_up():
    forecast = edited(cluster("a", ephemeral=True), etcd=DEBUG)
    assert (forecast.blocked.code, forecast.restarts, forecast.data_loss) == ("RestartWouldLoseData", (), ())


def test_new_certificate_names_restart_nothing():
    forecast = edited(with_own_ca(), tls={"names": ["db.example"]})
    assert forecast == Forecast(messages=("Reissuing certificates whose names changed.",))


def test_ca_rotation_restarts_twice_only_if_the_overlap_is_waived():
    rotation = edited(with_own_ca(), {ROTATE_CA: "now"})
    assert (restarts(rotation), rotation.restarts[0].why, rotation.blocked) == ("210", "The trusted CAs change", None)
    assert "once more" in rotation.messages[-1]
    assert restarts(edited(with_own_ca(), {ROTATE_CA: "now", REMOVE_PREVIOUS_CA: "now"})) == "210201"


def test_deleted_user_is_named():
    users = {"root": frozenset({"root"}), "app": frozenset()}
    live = LiveAuth(enabled=True, users=users, roles={"root": frozenset()})
    auth = AuthObservation(live=live, managed=ManagedAuth(users=frozenset(users), enabled=True))
    forecast = edited(replace(with_own_ca(), auth=auth), auth={})
    assert forecast == Forecast(messages=("Updating users and roles: DeleteUser app.",))


def test_equal_quantities_restart_nothing():
    before = cluster(resources={"requests": {"memory": "1Gi"}})
    assert edited(before, resources={"requests": {"memory": "1024Mi"}}) == Forecast()


def test_revert_restarts_only_the_pod_that_the_rollout_reached():
    def stored(template):
        return {**template, "spec": {**template["spec"], "dnsPolicy": "ClusterFirst"}}

    good = cluster()
    bad = cluster(down="c", outdated="ab", complaints={"c": "CrashLoopBackOff"}, etcd=DEBUG)
    earlier = dict.fromkeys(("db-0", "db-1"), stored(deployed_template(good)))
    templates = templates_of(bad, live={"db": stored(deployed_template(bad))}, earlier=earlier)
    assert restarts(predict(replace(bad, spec=good.spec), templates)) == "2"
    assert restarts(predict(replace(bad, spec=spec(etcd={"logLevel": "warn"})), templates)) == "210"


def test_provided_secret_restarts_members_only_for_other_cas():
    def with_secret(observed, trust, fingerprint):
        leaves = {"peer": ObservedCertificate(trust=trust, fingerprint=fingerprint)}
        config = desired_tls_config(KEY.name, observed.spec.tls)
        return replace(observed, tls=TlsObservation(config=config, leaves=leaves, deployed_trust="old"))

    before = with_secret(cluster(tls={"mode": "Secrets", "peerSecret": "peers"}), "old", "first")
    before = replace(before, stateful_set=replace(before.stateful_set, tls_config=before.tls.config, trust="old"))
    templates = templates_of(before)
    assert predict(with_secret(before, "old", "renewed"), templates) == Forecast()
    replaced = with_secret(before, "new", "renewed")
    assert restarts(predict(replaced, templates)) == "210"
    assert restarts(edited(replaced)) == "210", "the Secret was applied during a pause"


def test_revocation_restarts_the_members_that_have_watches():
    users = {"root": frozenset({"root"}), "admin": frozenset({"root"})}
    live = LiveAuth(enabled=True, users=users, roles={"root": frozenset()})
    auth = AuthObservation(live=live, managed=ManagedAuth(users=frozenset(users), enabled=True))
    before = with_own_ca()
    pods = tuple(replace(pod, has_watches=pod.ordinal != 1) for pod in before.pods)
    forecast = edited(replace(before, auth=auth, pods=pods), auth={})
    assert restarts(forecast) == "20"
    assert forecast.blocked is None
