"""The next owner of a retired namespace's name, with a real MinIO and an in-memory API server."""

import pytest
from pyrage import x25519

from common.features.classes.backups.credentials import bucket_config
from common.features.classes.backups.defaults import with_generation
from common.features.classes.backups.delivery import Delivery
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.backups.owner import Decision
from common.features.classes.backups.retirement import current_history
from common.features.classes.survey.destinations import Survey
from common.kube.resource import NAMESPACE
from common.kube.secrets import read_secret
from common.resources.decode import with_class_record
from common.storage.backends.s3_records import PAGE_KEYS, S3Records
from common.storage.failure import Failure
from common.text import timestamp
from etcd_operator.api import v1, v1_class
from tests.integration.snapshot.test_class_access import platform
from tests.support.class_backups import etcd_cluster, resource

__all__ = ["platform"]
TEAM = "team-a"
NO_ENTRY = Decision("EtcdClass gold", "")


async def deliver(platform, cluster, decision=NO_ENTRY):
    """Return the findings, the bucket as the cluster's credentials reach it, and its key."""
    grant = recorded_grant(cluster)
    findings = await Delivery("etcd-operator", cluster, grant, decision, platform.world, platform.client).run()
    credentials, keys = [await read_secret(platform.client, TEAM, name) for name in grant.secret_names]
    if credentials is None:
        return findings, None, keys
    return findings, S3Records(bucket_config(grant, grant.backups.destination), credentials.data), keys.data["key.txt"]


async def history(platform, backups):
    return await current_history(backups, TEAM, "etcd", "db", platform.world, platform.world.lookup)


async def test_the_two_teams_reach_nothing_of_each_other(platform):
    platform.api.storage.get(NAMESPACE, TEAM)["metadata"]["creationTimestamp"] = "2020-01-01T00:00:00Z"
    platform.backups["clientEncryption"] = {"secretName": "root"}
    await platform.offer("root", "encryption", {"key.txt": str(x25519.Identity.generate())})
    cluster = etcd_cluster(platform.backups, TEAM)
    backups = recorded_grant(cluster).backups
    _, old_bucket, old_key = await deliver(platform, cluster)
    old_objects = [f"namespaces/{TEAM}/etcd/db/{number}.db" for number in range(PAGE_KEYS + 5)]
    for key in old_objects:
        await old_bucket.write(key, b"data", only_new=True)
    platform.ahead = 60
    assert not (await history(platform, backups)).is_retired

    spec = {"backups": platform.backups, "retired": [{"namespace": TEAM, "time": timestamp(platform.world.now)}]}
    declared = Decision.of(resource(v1_class.KIND, "gold", spec))
    assert "has retired namespace" in (await deliver(platform, cluster, declared))[0].retired
    other_class = Decision("PrometheusClass gold", "")
    assert "EtcdClass gold has retired" in (await deliver(platform, cluster, other_class))[0].retired
    assert (await history(platform, backups)).is_retired

    storage = platform.api.storage
    storage.delete(NAMESPACE, TEAM)
    while storage.get(NAMESPACE, TEAM) is not None:
        storage.collect_garbage()
    storage.now = lambda: platform.world.now + 1
    storage.create({"metadata": {"name": TEAM}}, NAMESPACE)
    platform.restart()
    findings, *nothing = await deliver(platform, cluster)
    assert nothing == [None, None]
    successor = with_class_record(cluster, with_generation(cluster.class_record, findings.generation, cluster))
    findings, new_bucket, new_key = await deliver(platform, successor)
    assert (findings.current, findings.retired) == ([], "")
    assert new_key != old_key
    new_object = f"{successor.spec.snapshots[0].destination.prefix}/1.db"
    await new_bucket.write(new_object, b"data", only_new=True)
    found = await history(platform, backups)
    assert (found.grant.folder_name, found.is_retired) == (recorded_grant(successor).folder_name, False)

    record = f"namespaces/.owners/.retired/{TEAM}/record"
    for bucket, key in ((new_bucket, old_objects[0]), (old_bucket, new_object), (new_bucket, record)):
        for request in (bucket.read(key), bucket.objects(key, 1), bucket.write(key, b"", only_new=False)):
            with pytest.raises(Failure) as refused:
                await request
            assert refused.value.reason == "AccessDenied"

    outcome = await Survey(None, v1.KIND, NO_ENTRY, {}, platform.world, platform.world.lookup).run(backups)
    listed = [(one.size_bytes, one.retired_time) for one in outcome.histories.items]
    assert listed == [(4 * len(old_objects), findings.generation), (4, "")]
