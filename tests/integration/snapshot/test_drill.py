"""The containers of a drill's pod in their order, with a real etcd, etcdutl and S3 server."""

import subprocess
from contextlib import contextmanager

import pytest
from msgspec.structs import replace

from common.features.backups.programs.catalog import write_manifest
from common.features.backups.workloads.arguments import format_args
from common.storage.failure import Failure
from etcd_operator.restore.jobs import restore
from etcd_operator.restore.jobs.drill import compare
from etcd_operator.restore.jobs.select import read_manifest
from tests.integration.snapshot.conftest import Run
from tests.integration.snapshot.streaming import rig
from tests.support.etcd.history import restore_snapshot, running
from tests.support.servers import Etcd
from tests.support.streamer import PREFIX

__all__ = ["rig"]


@pytest.fixture
def take(rig, monkeypatch):
    """Returns the function that snapshots an etcd with overwritten and deleted keys, and returns the manifest."""
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    rig.start_etcd()
    rig.fill(8)
    rig.fill(5)
    rig.etcd.ctl("del", "key-1")

    def snapshot(*, auth):
        login = {}
        if auth:
            rig.etcd.ctl("user", "add", "root:secret")
            rig.etcd.ctl("user", "grant-role", "root", "root")
            rig.etcd.ctl("auth", "enable")
            (rig.folder / "password").write_text("secret")
            login = {"password_file": rig.folder / "password"}
        key = Run(rig.folder, rig.url, rig.s3, **login).end()["taken"][0]
        return read_manifest(rig.store.bucket, key)

    return snapshot


def step(name, **options):
    parsed = restore.parser().parse_args([name, *format_args(options)])
    return parsed.do(parsed)


def download(rig, name):
    (folder := rig.folder / name).mkdir()
    bucket = {"bucket": rig.s3.bucket, "s3-endpoint": rig.s3.url, "credentials": rig.s3.keys}
    step("drill", prefix=PREFIX, folder=folder, **bucket)
    return folder


@contextmanager
def drilled(rig):
    """Yield the etcd of a drill that is about to compare."""
    etcd = Etcd(download(rig, "drill"))
    restore_snapshot(etcd.folder / "snapshot.db", etcd)
    step("access", folder=etcd.folder)
    with running(etcd):
        yield etcd


def test_drill_with_authentication_compares_the_hash_and_admits_nobody_else(rig, take):
    manifest = take(auth=True)
    assert manifest.hash_kv
    with drilled(rig) as etcd:
        result = compare(etcd.folder, etcd.port)
        assert (result.revision, result.message) == (manifest.revision, "")
        for login in ((), ("--user=root:secret",)):
            with pytest.raises(subprocess.CalledProcessError):
                etcd.ctl("get", "key-0", *login)


def test_drill_with_authentication_fails_for_other_data_at_the_same_revision(rig, take):
    manifest = take(auth=True)
    write_manifest(rig.store.bucket, replace(manifest, hash_kv=manifest.hash_kv ^ 1))
    with drilled(rig) as etcd, pytest.raises(Failure, match=r"DrillDiffers: .* KV hash"):
        compare(etcd.folder, etcd.port)


@pytest.mark.parametrize("auth", [False, True])
def test_drill_compares_every_key_of_a_snapshot_without_a_hash(rig, take, auth):
    write_manifest(rig.store.bucket, replace(take(auth=auth), hash_kv=0))
    with drilled(rig) as etcd:
        assert compare(etcd.folder, etcd.port).message == ""
        (etcd.folder / "keyspace.json").write_text('{"keys": 7, "total": 1}')
        with pytest.raises(Failure, match=r"DrillDiffers: .* the 7 restored keys differ"):
            compare(etcd.folder, etcd.port)
