"""A cluster that is restored after its deletion takes over the prefix, and no other does."""

from __future__ import annotations

import json

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.features.backups.workloads.arguments import format_args
from common.storage.failure import Failure
from common.storage.transfer.remote import RemoteStorage
from etcd_operator.restore.jobs.restore import main
from tests.integration.snapshot.test_bucket_options import client


def test_only_a_namesake_succeeds_the_owner_and_a_running_owner_returns(snapshots, s3, tmp_path):
    def restore(name, uid):
        options = {"bucket": s3.bucket, "s3-endpoint": s3.url, "credentials": s3.keys, "prefix": "default/db"}
        options |= {"owner": f"default/{name}", "owner-uid": uid, "termination-log": tmp_path / "result"}
        assert main(["choose", "--path-style", *format_args(options)]) == 0

    def claim(name, uid):
        claim_prefix(client(s3), "default/db", Owner(uid=uid, namespace="default", name=name, cluster_id=uid))

    assert snapshots.take(owner_uid="original")["exit"] == 0
    restore("copy", "copy")
    with pytest.raises(Failure, match="PrefixTaken"):
        claim("copy", "copy")
    with pytest.raises(Failure, match="PrefixTaken"):
        claim("db", "not-restored")

    for uid in ("second", "third"):
        restore("db", uid)
        claim("db", uid)

    assert snapshots.take(owner_uid="original")["exit"] == 0
    for uid in ("second", "third"):
        with pytest.raises(Failure, match="PrefixTaken"):
            claim("db", uid)


def test_restore_that_cannot_list_the_bucket_records_its_parent_and_warns(snapshots, s3, tmp_path, monkeypatch):
    def deny(*_, **__):
        """Stands in for a policy without s3:ListBucket."""
        raise Failure("AccessDenied", "Listing is denied")

    key = snapshots.take(owner_uid="original")["taken"][0]
    monkeypatch.setattr(RemoteStorage, "scan", deny)
    options = {"bucket": s3.bucket, "s3-endpoint": s3.url, "credentials": s3.keys, "key": key}
    assert main(["choose", "--path-style", *format_args(options | {"termination-log": tmp_path / "result"})]) == 0
    chosen = json.loads((tmp_path / "result").read_text())["chosen"]
    assert [ids for ids, *_ in chosen["ancestry"]["forks"]] == [["original"]]
    assert chosen["warning"].startswith("Cannot read the lineage (AccessDenied)")


@pytest.mark.parametrize("cluster_id", ["a1", ""], ids=["restored in place", "restored as a new cluster"])
def test_cluster_keeps_the_prefix_after_its_uid_and_cluster_id_changed(snapshots, s3, cluster_id):
    claim_prefix(client(s3), "default/db", Owner(uid="original", cluster_id=cluster_id))
    for wrong in ("original/b2", f"other/{cluster_id}"):
        assert snapshots.take(owner_uid="recreated", former_owner=wrong)["reason"] == "PrefixTaken"
    assert snapshots.take(owner_uid="recreated", former_owner=f"original/{cluster_id}")["exit"] == 0

    # If the original still runs, it takes the prefix back from its copy, permanently.
    claim_prefix(client(s3), "default/db", Owner(uid="original", cluster_id="c3"))
    assert snapshots.take(owner_uid="recreated", former_owner=f"original/{cluster_id}")["reason"] == "PrefixTaken"
