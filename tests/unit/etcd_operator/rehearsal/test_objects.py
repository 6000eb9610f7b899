"""The spec of a rehearsal's copy."""

import json

import msgspec
import pytest

from common.features.backups.one_time.restore import without_nulls
from common.features.rehearsal.isolation import Isolation
from common.resources.decode import decode
from common.sdk import Destination, Refused
from common.workload.manifests import to_unstructured
from etcd_operator.api import v1
from etcd_operator.api.v1_security import TLS, Auth
from etcd_operator.rehearsal.objects import CopySource, isolate
from etcd_operator.workload.flags import etcd_env

RESTORE = v1.InitialRestore(destination=Destination(bucket="backups", prefix="default/db"))
PASSWORD = {"rootPasswordSecret": {"name": "original", "key": "password"}}
KEPT = {
    v1.EtcdClusterSpec: "version repository image resources clusterDomain recoveryObjectives",
    v1.Storage: "size storageClassName volumeAttributesClassName ephemeral maxSize",
    TLS: "validity names",
    Auth: "enabled users roles",
}
ISOLATED = {
    v1.EtcdClusterSpec: (
        "size paused storage etcd podTemplate tls auth snapshots restoreFrom recovery maintenance jobs service "
        "importFrom maintenanceWindows hibernated rebalancing standby commonMetadata rehearsal className"
    ),
    v1.Storage: "claimSpec whenDeleted",
    TLS: "mode clientAuthentication peerSecret serverSecret clientSecret issuerRef issuerSecret plaintextClients",
    Auth: "rootPasswordSecret passwordLogin allowedNamespaces",
}


def copy_of(spec, members=None, **facts):
    """Return the copy's spec and the report."""
    original = decode(
        v1.KIND, {"metadata": {"name": "db", "namespace": "default"}, "spec": {"version": "3.6.16"} | spec}
    )
    assert original.problem is None
    isolation = Isolation(original=original, copy_name="copy", members=members)
    copy = isolate(without_nulls(to_unstructured(original.spec)), CopySource(restore=RESTORE, **facts), isolation)
    return msgspec.convert(copy.spec, v1.EtcdClusterSpec), "\n".join(isolation.unchecked)


def container(**fields):
    return {"podTemplate": {"spec": {"containers": [{"name": "etcd", **fields}]}}}


@pytest.mark.parametrize("type_", KEPT)
def test_every_field_is_classified(type_):
    assert sorted(type_.__struct_encode_fields__) == sorted(f"{KEPT[type_]} {ISOLATED[type_]}".split())


@pytest.mark.parametrize(
    "spec",
    [
        {"snapshots": [{"name": "a", "schedule": "@daily", "continuous": True, "destination": {"bucket": "original"}}]},
        {"standby": {"destination": {"bucket": "original"}, "promote": True}},
        {"importFrom": {"endpoints": ["http://original:2379"]}},
        {"tls": {"mode": "Secrets", "peerSecret": "original", "serverSecret": "original", "clientSecret": "original"}},
        {"tls": {"mode": "CertManager", "issuerRef": {"name": "original"}}},
        {"tls": {"issuerSecret": "original"}},
        {"auth": PASSWORD | {"allowedNamespaces": [{"name": "original", "permissions": []}]}},
        {"storage": {"claimSpec": {"volumeName": "original", "resources": {"requests": {"storage": "1Gi"}}}}},
        {"service": {"annotations": {"host": "original"}}},
        container(args=["--name=original"]),
        container(command=["sh", "-c", "exec etcd -initial-cluster a=http://original:2380"]),
        container(command=["etcd", "--auth-token=jwt,priv-key=/original"]),
        container(env=[{"name": "ETCD_AUTH_TOKEN", "value": "jwt,priv-key=/original"}]),
        container(env=[{"name": "ETCD_PEER_CERT_ALLOWED_CN", "value": "original"}]),
    ],
)
def test_what_leads_to_the_original_is_removed_and_reported(spec):
    copy, report = copy_of(spec)
    assert "original" not in json.dumps(to_unstructured(copy))
    assert copy.tls.mode == "Own"
    assert f"spec.{next(iter(spec))}" in report


def test_other_settings_are_rehearsed():
    spec = container(command=["/opt/etcd", "--enable-v2"], env=[{"name": "ETCD_MAX_TXN_OPS", "value": "9"}])
    assert copy_of(spec)[0].pod_template["spec"] == spec["podTemplate"]["spec"]


def test_env_from_brings_no_signing_key_and_no_compaction():
    copy, _ = copy_of(container(envFrom=[{"configMapRef": {"name": "settings"}}]))
    assert etcd_env(copy.pod_template) == {"ETCD_AUTH_TOKEN": "simple", "ETCD_AUTO_COMPACTION_RETENTION": "0"}


def test_copy_runs_never_starts_empty_is_not_rebuilt_and_retains_nothing():
    stopped = {"paused": True, "hibernated": True}
    copy, _ = copy_of(stopped | {"restoreFrom": {"optional": True}, "recovery": {"quorumLoss": "Rebuild"}})
    assert copy.restore_from == msgspec.structs.replace(RESTORE, bump_revision=0)
    assert not (copy.paused or copy.hibernated or copy.maintenance.heal_no_space)
    assert copy.recovery.quorum_loss == "Report"
    assert copy.storage.when_deleted == "Delete"
    assert copy.etcd.auto_compaction_retention == "0"


@pytest.mark.parametrize(
    ("tls", "mode"), [({}, "Off"), ({"mode": "Own"}, "Off"), ({"plaintextClients": "Allow"}, "Own")]
)
def test_tls_is_turned_on_only_if_the_original_would(tls, mode):
    assert copy_of({"tls": tls}, lacks_tls=True)[0].tls.mode == mode


def test_password_login_becomes_a_certificate():
    copy, report = copy_of({"tls": {"mode": "Off"}, "auth": PASSWORD | {"passwordLogin": True}})
    assert copy.tls == TLS(mode="Own", plaintext_clients="Allow")
    assert copy.auth == Auth()
    assert "login with a password is not checked" in report


@pytest.mark.parametrize("spec", [{"tls": {"mode": "Off"}}, {"version": "3.4.23"}])
def test_auth_that_the_original_ignores_does_not_get_the_copy_refused(spec):
    assert copy_of(spec | {"auth": PASSWORD})[0].auth is None


def test_one_member_needs_a_volume():
    assert copy_of({}, members=1)[0].size == 1
    with pytest.raises(Refused, match="ephemeral"):
        copy_of({"storage": {"ephemeral": True}}, members=1)
