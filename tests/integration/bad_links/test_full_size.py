"""A 1 GB snapshot and its restore, while every connection is cut after 20 MB and the link is down for a minute."""

import shutil
from contextlib import ExitStack

import pytest

from common.storage.transfer.retry import RETRY_VARIABLE
from tests.support.bad_links import assert_snapshot_and_restore_resume
from tests.support.minio import MinIO
from tests.support.s3_fixtures import MinIOBucket
from tests.support.servers import Etcd
from tests.support.storages import Azurite, s3_destination


@pytest.mark.timeout(1800)
@pytest.mark.parametrize("provider", ["s3", "azure"])
def test_a_snapshot_and_its_restore_do_not_start_over(provider, tmp_path, monkeypatch):
    monkeypatch.delenv(RETRY_VARIABLE)
    with ExitStack() as cleanup:
        cleanup.callback(shutil.rmtree, tmp_path)

        def started(server):
            cleanup.callback(server.stop)
            server.start()
            return server

        etcd = started(Etcd(tmp_path))
        if provider == "s3":  # versitygw closes each connection after one part, before it can be cut
            config = s3_destination(MinIOBucket(cleanup.enter_context(MinIO(tmp_path))))
        else:
            config = started(Azurite(tmp_path)).destination()
        assert_snapshot_and_restore_resume(etcd, config, tmp_path, size=1_000_000_000, outage_seconds=60)
