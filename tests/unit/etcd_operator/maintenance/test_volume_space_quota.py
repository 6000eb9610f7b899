"""The quota that a new cluster derives from its volumes, and the warning for one that does not fit them."""

import pytest
from msgspec.structs import replace

from common.kube.objects import ObjectMeta, PersistentVolumeClaim
from etcd_operator.analyze import analyze
from etcd_operator.cluster.state import decode_record
from etcd_operator.membership.observation import NOSPACE, Alarm
from etcd_operator.workload.observe import observe_pvc
from tests.support.etcd.observations import applied, cluster, new, next_actions
from tests.unit.etcd_operator.maintenance.test_volume_space import MIB, condition, sized
from tests.unit.etcd_operator.restore.test_stages import CHOSEN, under_way


def template(observed):
    return applied(observed, "StatefulSet")["spec"]["template"]


def quota(observed):
    """The quota flag in MiB, or None without one."""
    container = template(observed)["spec"]["containers"][0]
    flags = dict(word.partition("=")[::2] for word in container.get("args") or container["command"])
    return int(flags["--quota-backend-bytes"]) // MIB if "--quota-backend-bytes" in flags else None


def created(observed, size="400Mi"):
    """The same cluster, with the quota that was recorded when it was created on volumes of this size."""
    first = decode_record(applied(new(storage={"size": size}), "ConfigMap")["data"])
    return replace(observed, record=replace(observed.record, default_quota=first.default_quota))


def container(**fields):
    return {"spec": {"containers": [{"name": "etcd", **fields}]}}


@pytest.mark.parametrize(("size", "expected"), [("100Mi", 16), ("400Mi", 56), ("1Gi", 243), ("8Gi", None)])
def test_new_cluster_derives_its_quota_from_the_volume(size, expected):
    assert quota(new(storage={"size": size})) == expected


def test_limit_of_an_empty_dir_counts_as_the_volume_size():
    assert quota(new(storage={"ephemeral": True})) is None
    assert quota(new(storage={"ephemeral": True}, resources={"limits": {"ephemeral-storage": "1Gi"}})) == 243


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"etcd": {"quotaBackend": "100Mi"}}, 100),
        ({"podTemplate": container(env=[{"name": "ETCD_QUOTA_BACKEND_BYTES", "value": "1000000"}])}, None),
        ({"podTemplate": container(envFrom=[{"configMapRef": {"name": "settings"}}])}, None),
    ],
)
def test_quota_of_the_user_wins(fields, expected):
    assert quota(new(storage={"size": "400Mi"}, **fields)) == expected


def test_existing_cluster_keeps_its_template_and_is_warned():
    assert template(sized()) == template(cluster())
    risk = condition(sized(), "AtRisk")
    assert (risk.status, risk.reason) == ("True", "QuotaExceedsVolume")
    assert risk.message.endswith("Increase spec.storage.size to 7040Mi")
    assert condition(sized(7040), "AtRisk") is None


def test_warning_never_proposes_a_quota_below_the_data():
    assert "quotaBackend to 243Mi" in condition(sized(1024, db=100), "AtRisk").message
    assert condition(sized(1024, etcd={"quotaBackend": "243Mi"}), "AtRisk") is None
    assert "quotaBackend" not in condition(sized(1024, db=240), "AtRisk").message


@pytest.mark.parametrize("gone", [{"record": None}, {"stateful_set": None}, {"record": None, "stateful_set": None}])
def test_existing_cluster_derives_no_quota_when_its_objects_are_recreated(gone):
    assert quota(replace(sized(known=False), pods=(), **gone)) is None


def test_derived_quota_is_kept_with_the_pvcs():
    (claim,) = applied(new(storage={"size": "400Mi"}), "StatefulSet")["spec"]["volumeClaimTemplates"]
    meta = ObjectMeta(name="data-db-0", annotations=claim["metadata"]["annotations"])
    kept = observe_pvc("db", PersistentVolumeClaim(metadata=meta)).default_quota
    left = replace(sized(known=False), record=None, stateful_set=None, pods=())
    assert quota(replace(left, claims=tuple(replace(pvc, default_quota=kept) for pvc in left.claims))) == 56


def test_derived_quota_follows_an_expansion_once_it_has_ended_and_never_shrinks():
    assert (quota(created(sized())), condition(created(sized()), "AtRisk")) == (56, None)
    assert quota(created(sized(storage={"size": "1Gi"}))) == 56
    assert quota(created(sized(1024))) == 243
    assert quota(created(sized(8192))) is None
    assert quota(created(sized(), size="1Gi")) == 243


def test_member_is_not_defragmented_without_room_for_the_copy():
    assert next_actions(replace(sized(2048, db=600, in_use=250), now=1e6)) == ["Defragment db-1"]
    assert next_actions(replace(sized(1024, db=600, in_use=250), now=1e6)) == []
    assert "no room to defragment db-0" in condition(sized(1024, db=600, in_use=250), "AtRisk").message


def test_exhausted_derived_quota_points_to_the_volume_size():
    observed = created(sized(db=56, in_use=56, maintenance={"healNoSpace": False}))
    (reason,) = (r for r in analyze(replace(observed, alarms=(Alarm(0x100, NOSPACE),))).reasons if r.code == "NoSpace")
    assert "increase spec.storage.size" in reason.message


def test_derived_quota_holds_the_restored_data():
    observed = under_way(created(sized(1024), size="1Gi"), "Stopping")
    active = replace(observed.recovery_state.restoring, chosen=replace(CHOSEN, size=240 * MIB))
    record = replace(observed.record, recovery=replace(observed.recovery_state, restoring=active))
    assert quota(replace(observed, record=record)) == 300
