"""`triad backups -A`, with the real listing program on volumes."""

import json
import re
from functools import partial

import pytest

from common.cli.backup import bucket
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.features.backups.programs.catalog import add_snapshot, upload_object
from common.features.backups.programs.entrypoint import UploadRequest
from common.storage.backends import open_storage
from tests.support.class_backups import S3
from tests.support.cli.local_jobs import LocalJobs
from tests.support.es.repository import FakeRepository
from tests.support.storages import volume

SCHEDULES = [{"name": "hourly", "schedule": "@hourly", "destination": {"volume": {"claimName": "backups"}}}]
ETCD = {"version": "3.6.16", "snapshots": SCHEDULES}


@pytest.fixture
def api(tmp_path, monkeypatch):
    monkeypatch.setattr(bucket, "POLL_SECONDS", 0)
    return LocalJobs(tmp_path)


def back_up(config, prefix):
    storage = open_storage(config)
    request = UploadRequest(place=config, owner=Owner(uid=prefix), prefix=prefix)
    return add_snapshot(storage, request, partial(upload_object, storage, request, "1.db", [b"data"], 1e9))[0].key


def test_a_namespace_needs_one_job_and_what_was_not_read_is_said(api, tmp_path, capsys):
    config = volume(tmp_path / "backups")
    api.mount("PersistentVolumeClaim", "backups", config.directory, "shop")
    for number in range(20):
        api.add("EtcdCluster", f"db{number:02}", ETCD, namespace="shop")
    api.add("EtcdCluster", "unprotected", {"version": "3.6.16"}, namespace="shop")
    api.add("EtcdCluster", "invalid", ETCD | {"size": "many"}, namespace="shop")
    api.add("EtcdCluster", "db", ETCD, namespace="without-pvc")
    api.add("Alertmanager", "main", {}, api_version="monitoring.coreos.com/v1")
    key = back_up(config, "shop/db07")
    api.forbidden.add("prometheuses")

    assert api.triad("backups", "-A", "-o", "json") == 1
    data = json.loads(capsys.readouterr().out)
    items = {item["name"]: item for item in data["items"]}
    assert (len(items), len(api.started), data["notListed"]) == (23, 1, ["prometheuses.monitoring.coreos.com"])
    assert api.lists["etcdsnapshots", "data.triad.dev"] == 1
    assert [snapshot["key"] for snapshot in items["db07"]["snapshots"]] == [key]
    assert items["db08"]["snapshots"] == []
    assert items["unprotected"].keys() == {"namespace", "name", "kind"}
    assert "is invalid" in items["invalid"]["error"]
    assert "does not exist" in items["db"]["error"]
    assert "snapshots" not in items["db"]

    assert api.triad("backups", "-A") == 1
    printed = capsys.readouterr()
    rows = {line.split()[1]: " ".join(line.split()[2:]) for line in printed.out.splitlines()}
    assert rows["etcd/db07"].startswith("1 0 ")
    assert rows["etcd/db07"].endswith(" 4B pvc://backups/shop/db07")
    assert rows["etcd/db"] == "Not read - - - - pvc://backups/without-pvc/db"
    assert rows["etcd/unprotected"] == "- - - - - <none>"
    assert "Not read: etcd/db in namespace without-pvc: PersistentVolumeClaim backups does not exist" in printed.err


def test_clusters_with_another_identity_share_no_job(api, tmp_path):
    api.mount("PersistentVolumeClaim", "backups", volume(tmp_path / "backups").directory)
    api.add("EtcdCluster", "a", ETCD)
    api.add("EtcdCluster", "b", ETCD | {"podTemplate": {"spec": {"serviceAccountName": "b"}}})
    assert api.triad("backups", "-A") == 0
    assert len(api.started) == 2


def test_an_unreadable_prefix_does_not_hide_the_others_of_its_job(api, tmp_path, capsys):
    config = volume(tmp_path / "backups")
    api.mount("PersistentVolumeClaim", "backups", config.directory)
    for name in ("a", "b"):
        api.add("ElasticsearchCluster", name, ETCD | {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]})
    open_storage(config).write("default/a/index-0", b"damaged")
    FakeRepository(open_storage(config), "default/b").take(1, ["segment"])
    assert api.triad("backups", "-A", "-o", "json") == 1
    damaged, intact = json.loads(capsys.readouterr().out)["items"]
    assert "is not the index of a repository" in damaged["error"]
    assert (len(intact["snapshots"]), len(api.started)) == (1, 1)


def test_the_backups_of_deleted_clusters_are_listed_from_the_bucket_and_from_the_classes(api, tmp_path, capsys):
    config = volume(tmp_path / "backups")
    storage = open_storage(config)
    api.mount("PersistentVolumeClaim", "backups", config.directory)
    api.add("EtcdCluster", "db", ETCD)
    api.add("EtcdCluster", "unscheduled", {"version": "3.6.16"})
    for name in ("db", "unscheduled", "old"):
        back_up(config, f"default/{name}")
        claim_prefix(storage, f"default/{name}", Owner(uid=f"default/{name}", namespace="default", name=name))
    storage.write("default/reports/2026.pdf", b"not from triad")
    published = {"namespace": "shop", "name": "cart", "url": "s3://b/cart", "newestTime": "2026-01-01T00:00:00Z"}
    histories = {"items": [published | {"sizeBytes": 2048}], "unread": [{"namespace": "lab", "message": "Denied"}]}
    api.add("EtcdClass", "gold", {"backups": {"destination": S3}}, namespace="")["status"] = {"histories": histories}

    assert api.triad("backups", "-A", "-o", "json") == 0
    old, cart = json.loads(capsys.readouterr().out)["goneHistories"]
    size = sum(stored.size for stored in storage.scan("default/old/") if "/." not in stored.key)
    assert (old["name"], old["url"], old["sizeBytes"]) == ("old", "pvc://backups/default/old", size)
    assert cart == published | {"sizeBytes": 2048, "class": "EtcdClass gold"}

    assert api.triad("backups", "-A") == 0
    printed = capsys.readouterr()
    assert re.search(r"shop +cart +2.?0?Ki +\S+ ago +no +never +s3://b/cart", printed.out)
    assert "EtcdClass gold in namespace lab: Denied" in printed.err
