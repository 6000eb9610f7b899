"""A 1 GB snapshot and its restore, while every connection is cut after 20 MB and the link is down for a minute."""

import shutil
from contextlib import ExitStack

import pytest

from common.snapshot.retry import RETRY_VARIABLE
from tests.support.bad_links import assert_snapshot_and_restore_resume
from tests.support.servers import S3, Etcd
from tests.support.storages import Azurite, s3_destination


@pytest.mark.timeout(1800)
@pytest.mark.parametrize("kind", [S3, Azurite])
def test_a_snapshot_and_its_restore_do_not_start_over(kind, tmp_path, monkeypatch):
    monkeypatch.delenv(RETRY_VARIABLE)
    with ExitStack() as cleanup:
        cleanup.callback(shutil.rmtree, tmp_path)
        etcd = Etcd(tmp_path)
        storage = kind(tmp_path)
        for server in (etcd, storage):
            cleanup.callback(server.stop)
            server.start()
        config = s3_destination(storage) if kind is S3 else storage.destination()
        assert_snapshot_and_restore_resume(etcd, config, tmp_path, size=1_000_000_000, outage_seconds=60)
