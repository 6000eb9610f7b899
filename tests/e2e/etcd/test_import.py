"""Live imports of clusters laid out like Bitnami's and coreos/etcd-operator's, and the import of a snapshot file."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import grpc
import pytest

from common.features.certificates.spec import KeyPair
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.etcd.etcdctl import Etcdctl
from tests.e2e.etcd.import_sources import (
    IGNORED,
    PASSWORD_KEY,
    Source,
    bitnami_source,
    coreos_source,
    secret,
    tokens_from,
)
from tests.e2e.etcd.test_restore import PLAIN, STORAGE, WITHIN, ask, schedules
from tests.e2e.etcd.test_tls import read_secret
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data, write_secret
from tests.support.clients.connection import Dial
from tests.support.clients.load import Load, Mix

RELEASE = "etcd"
ROOT_PASSWORD = "s3cret-root"
APP = ("app", "s3cret-app")
LOGIN = {"rootPasswordSecret": {"name": RELEASE, "key": PASSWORD_KEY}}
LIGHT = Mix(writes_per_second=10, writers=2, registers=1, counters=1, readers=1, watchers=1, compact_seconds=0)


def test_bitnami_release_is_imported_and_then_secured(etcd: Etcd, bucket: Bucket, tmp_path: Path) -> None:
    source = bitnami_source(RELEASE, etcd.namespace, "3.5.35", password=ROOT_PASSWORD)
    target = source.start(etcd.cluster, etcd.namespace)
    root = enable_auth(Etcdctl(f"http://{target}"))
    members = root.members()
    objects = identities(etcd, source)
    auth_status = root("auth", "status")

    with Load(Dial((target,), login=APP), LIGHT):
        begin(etcd, source, "3.5.35", auth=LOGIN, snapshots=schedules(bucket))
        await_status(etcd, "ETCD_AUTH_TOKEN")
        assert (root.members(), etcd.pods()) == (members, {})
        etcd.edit(podTemplate=tokens_from(f"{RELEASE}-jwt-token"))
        await_status(etcd, "Unresolved differences from the source: Secret/etcd")
        etcd.edit(**copy_secrets(etcd))
        assert await_import(etcd, "ReadyForCutover")["snapshotKey"] in bucket.objects()

        etcd.edit(importFrom={"abort": True})
        await_import(etcd, "Aborted")
        assert (root.members(), root("auth", "status"), identities(etcd, source)) == (members, auth_status, objects)

        etcd.edit(importFrom={"abort": False})
        await_import(etcd, "ReadyForCutover")
        url, restarted = max(members.items())
        root("member", "remove", f"{restarted:x}")  # as the preStop hook of older charts does
        eventually(lambda: State(root.members().get(url, restarted) != restarted, "it has not added itself"), WITHIN)
        cut_over(etcd, source, root)
        assert identities(etcd, source) == objects
        assert root("auth", "status") == auth_status, "a change would invalidate the tokens of all clients"
        await_status(etcd, f"An upgrade of Helm release {RELEASE}")
        for manifest in source.manifests:  # as disabling the subchart does, with the clients' Service kept
            name = manifest["metadata"]["name"]
            if (manifest["kind"], name) != ("Service", source.service):
                etcd.cluster.delete(manifest["apiVersion"], manifest["kind"], etcd.namespace, name)
        assert_managed(etcd)

        etcd.edit(tls={"mode": "Own", "plaintextClients": "Allow"})
        etcd.settle(3, lambda: all(url.startswith("https:") for url in root.members()))
    etcd.edit(tls={"plaintextClients": "Deny"})
    etcd.settle(3, lambda: not root.attempt("member", "list").ready)
    assert_users_work(with_tls(root, read_secret(etcd, "db-client-tls"), tmp_path))
    ask(etcd, "EtcdSnapshot", "secured", clusterName=etcd.name)


def test_bitnami_release_with_tls_is_imported(etcd: Etcd, bucket: Bucket, tmp_path: Path) -> None:
    authority = ca("corp")
    source = bitnami_source(RELEASE, etcd.namespace, "3.6.16", password=ROOT_PASSWORD, ca=authority)
    target = source.start(etcd.cluster, etcd.namespace)
    (tls, files) = issue(etcd, source, authority)
    root = enable_auth(with_tls(Etcdctl(f"http://{target}"), files, tmp_path))
    objects = identities(etcd, source)

    with Load(replace(tls_dial(target, source, files), login=APP), LIGHT):
        spec = {**copy_secrets(etcd), "tls": tls, "snapshots": schedules(bucket)}
        begin(etcd, source, "3.6.16", **spec)
        cut_over(etcd, source, root)
        assert identities(etcd, source) == objects
        assert_managed(etcd)
    assert_users_work(root)


def test_single_bitnami_member_with_automatic_peer_tls_is_imported(etcd: Etcd) -> None:
    source = bitnami_source(RELEASE, etcd.namespace, "3.6.16", size=1, auto_peer_tls=True)
    target = source.start(etcd.cluster, etcd.namespace)
    container = {"name": "etcd", "env": [{"name": "ETCD_PEER_AUTO_TLS", "value": "true"}]}
    with Load(Dial((target,)), LIGHT):
        begin(etcd, source, "3.6.16", podTemplate={"spec": {"containers": [container]}})
        cut_over(etcd, source, Etcdctl(f"http://{target}"))


@pytest.mark.parametrize("secured", [False, True], ids=["plain", "tls"])
def test_coreos_pods_are_imported(etcd: Etcd, bucket: Bucket, tmp_path: Path, secured: bool) -> None:
    authority = ca("corp") if secured else None
    source = coreos_source("old", etcd.namespace, "3.5.35", ca=authority)
    target = source.start(etcd.cluster, etcd.namespace)
    tls = PLAIN
    dial = Dial((target,))
    client = Etcdctl(f"http://{target}")
    if authority is not None:
        tls, files = issue(etcd, source, authority)
        dial = tls_dial(target, source, files)
        client = with_tls(client, files, tmp_path)
    objects = identities(etcd, source)

    with Load(dial, LIGHT):
        extra = {"clientSecret": "old-etcd-client-tls"} if secured else {}
        begin(etcd, source, "3.5.35", extra, tls=tls, snapshots=schedules(bucket))
        cut_over(etcd, source, client)
        assert identities(etcd, source) == objects
        assert_managed(etcd)


def test_snapshot_file_with_users_is_imported(etcd: Etcd, bucket: Bucket, tmp_path: Path) -> None:
    source = bitnami_source(RELEASE, etcd.namespace, "3.5.35", size=1, password=ROOT_PASSWORD)
    old = enable_auth(Etcdctl(f"http://{source.start(etcd.cluster, etcd.namespace)}"))
    old("put", "/clients/kept", "yes")
    old("snapshot", "save", str(tmp_path / "etcd.db"))
    bucket.write("import/etcd.db", (tmp_path / "etcd.db").read_bytes())

    restore_from = {"destination": bucket.destination(), "key": "import/etcd.db"}
    etcd.create(
        size=3, version="3.5.35", storage=STORAGE, auth={**LOGIN, "passwordLogin": True}, restoreFrom=restore_from
    )
    new = replace(old, url=f"http://{etcd.address()}:2379")
    assert new("get", "/clients/kept", "--print-value-only") == "yes"
    assert_users_work(new)


def begin(etcd: Etcd, source: Source, version: str, import_from: dict[str, Any] | None = None, **fields: Any) -> None:
    requested = {"endpoints": [source.endpoint], "skipSnapshot": "snapshots" not in fields, **(import_from or {})}
    requested["ignore"] = IGNORED
    spec = {"size": 3, "version": version, "storage": STORAGE, "tls": PLAIN, "importFrom": requested, **fields}
    manifest = {"apiVersion": etcd.api_version, "kind": etcd.kind, "metadata": {"name": etcd.name}, "spec": spec}
    etcd.cluster.apply(manifest, etcd.namespace)


def copy_secrets(etcd: Etcd) -> dict[str, Any]:
    """Copy the chart's password and JWT key, and return the fields that use the copies."""
    data = {**read_secret(etcd, RELEASE), **read_secret(etcd, f"{RELEASE}-jwt-token")}
    etcd.cluster.apply(secret("copy", data), etcd.namespace)
    return {"auth": {"rootPasswordSecret": {"name": "copy", "key": PASSWORD_KEY}}, "podTemplate": tokens_from("copy")}


def await_status(etcd: Etcd, text: str) -> None:
    def reported() -> State:
        status = str(etcd.read().get("status"))
        return State(text in status, status)

    eventually(reported, WITHIN, text)


def await_import(etcd: Etcd, phase: str) -> dict[str, Any]:
    def reached() -> State:
        status = etcd.read().get("status", {})
        return State(
            status.get("import", {}).get("phase") == phase, f"{status.get('import')} {status.get('conditions')}"
        )

    eventually(reached, WITHIN, f"import phase {phase}")
    return dict(etcd.read()["status"]["import"])


def cut_over(etcd: Etcd, source: Source, client: Etcdctl) -> None:
    """Point the source's Service at the new members, as the manual does, and cut over."""
    await_import(etcd, "ReadyForCutover")
    if source.size == 1:  # no new member serves clients before the cutover
        etcd.edit(importFrom={"cutover": True})
        eventually(lambda: State(etcd.ready() > 0, "no new member is ready"), WITHIN)
    old, new = (etcd.cluster.get("v1", "Service", etcd.namespace, n) for n in (source.service, f"{etcd.name}-client"))
    assert old is not None and new is not None
    selector = dict.fromkeys(old["spec"]["selector"]) | new["spec"]["selector"]
    etcd.cluster.patch("v1", "Service", etcd.namespace, source.service, {"spec": {"selector": selector}})
    etcd.edit(importFrom={"cutover": True})
    await_import(etcd, "Completed")
    etcd.settle(3)
    assert sorted(url.split("//")[1].split(".")[0] for url in client.members()) == ["db-0", "db-1", "db-2"]


def identities(etcd: Etcd, source: Source) -> dict[tuple[str, str], tuple[Any, ...]]:
    """Return what would change if an object, pod or PVC of the source were deleted, adopted or edited."""
    found = [
        etcd.cluster.get(m["apiVersion"], m["kind"], etcd.namespace, m["metadata"]["name"]) for m in source.manifests
    ]
    for kind in ("Pod", "PersistentVolumeClaim"):
        found += [{**o, "kind": kind} for o in etcd.cluster.list_("v1", kind, etcd.namespace, source.selector)]
    fields = ("uid", "generation", "labels", "ownerReferences", "deletionTimestamp")
    return {(o["kind"], o["metadata"]["name"]): (o.get("data"), *map(o["metadata"].get, fields)) for o in found if o}


def assert_managed(etcd: Etcd) -> None:
    """Check that a lost member is replaced and that a snapshot succeeds."""
    lost = etcd.member_ids()["db-1"]
    etcd.lose_volume("db-1")
    etcd.settle(3, lambda: etcd.member_ids().get("db-1") not in (lost, None) and etcd.ready() == 3)
    ask(etcd, "EtcdSnapshot", "imported", clusterName=etcd.name)


def enable_auth(anybody: Etcdctl) -> Etcdctl:
    """Create root and a user with access to /clients/, and return root's client."""
    anybody("role", "add", "app")
    anybody("role", "grant-permission", "app", "readwrite", "/clients/", "--prefix")
    for user, password in (APP, ("root", ROOT_PASSWORD)):
        anybody("user", "add", f"{user}:{password}")
        anybody("user", "grant-role", user, user)
    anybody("auth", "enable")
    return replace(anybody, user=f"root:{ROOT_PASSWORD}")


def assert_users_work(root: Etcdctl) -> None:
    app = replace(root, user=":".join(APP))
    assert root("user", "list").split() == ["app", "root"]
    assert app("put", "/clients/mine", "1") == "OK"
    assert "permission denied" in app.attempt("put", "/other", "1").text
    assert "authentication failed" in replace(root, user="root:wrong").attempt("get", "/other").text


def issue(etcd: Etcd, source: Source, authority: KeyPair) -> tuple[dict[str, str], dict[str, bytes]]:
    """Create a certificate of the source's CA for the new members. Return spec.tls and the Secret's data."""
    members = f"*.{etcd.name}.{etcd.namespace}.svc"
    names = (members, f"{members}.cluster.local", f"{etcd.name}-client.{etcd.namespace}.svc", source.host)
    data = secret_data(certificate(etcd.name, authority, names=names, usages=(SERVER, CLIENT)), authority)
    etcd.cluster.apply(secret("db-tls", data), etcd.namespace)
    return {"mode": "Secrets", "peerSecret": "db-tls", "serverSecret": "db-tls", "clientSecret": "db-tls"}, data


def tls_dial(target: str, source: Source, files: dict[str, bytes]) -> Dial:
    credentials = grpc.ssl_channel_credentials(files["ca.crt"], files["tls.key"], files["tls.crt"])
    return Dial((target,), lambda: credentials, (("grpc.ssl_target_name_override", source.host),))


def with_tls(client: Etcdctl, files: dict[str, bytes], folder: Path) -> Etcdctl:
    """Add a client certificate. etcdctl dials an IP address, which the server's certificate does not name."""
    write_secret(folder, files)
    flags = (f"--cert={folder}/tls.crt", f"--key={folder}/tls.key", "--insecure-skip-tls-verify")
    return replace(client, url=client.url.replace("http:", "https:"), flags=flags)
