"""Two Kubernetes clusters, each an in-memory API server, apply one class to a real storage server."""

import json
from contextlib import AsyncExitStack
from urllib.request import Request, urlopen

import pytest
from pyrage import x25519

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage import site
from common.features.backups.lineage.store import claim_prefix
from common.kube.resource import NAMESPACE
from common.storage.backends import open_storage
from common.storage.backends.s3_records import PAGE_KEYS, S3Records
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from etcd_operator.api import v1_class
from tests.integration.snapshot.test_class_access import PLATFORM, PROVIDED, Platform
from tests.support.class_backups import resource
from tests.support.kube.api_server import ApiServer
from tests.support.s3_fixtures import MinIOBucket
from tests.support.storages import ACCOUNT, container_sas, create_container, secret_folder, service_account_key


class Site(Platform):
    @property
    def id(self):
        return self.api.storage.get(NAMESPACE, "kube-system")["metadata"]["uid"]

    def name_owner(self, owner):
        self.world.custom[v1_class.KIND.key].put(resource(v1_class.KIND, "gold", {"backupOwner": owner}))


@pytest.fixture
async def sites(minio, monkeypatch):
    """Production and staging. The fake's UIDs depend on the order of creation."""
    monkeypatch.setenv("POD_NAMESPACE", "triad")
    bucket = MinIOBucket(minio)
    root_key = str(x25519.Identity.generate())
    created = []
    async with AsyncExitStack() as stack:
        for api in (ApiServer("kube-system", "triad", "team-a"), ApiServer("triad", "team-a", "kube-system")):
            created.append(one := Site(api, await stack.enter_async_context(api.client()), bucket))
            one.backups["clientEncryption"] = {"secretName": "root"}
            await one.offer("platform", "sts", PLATFORM)
            await one.offer("root", "encryption", {"key.txt": root_key})
        yield created


def as_team(platform, data):
    return S3Records(BucketConfig(bucket=platform.bucket.bucket, endpoint=platform.bucket.url), data)


def create_google_bucket(url, name):
    body = json.dumps({"name": name}).encode()
    urlopen(Request(f"{url}/storage/v1/b", body, {"Content-Type": "application/json"}), timeout=30).close()


async def hand_over(production, staging):
    """Return what production had before, and what it has afterwards."""
    assert (await production.condition()).status == "True"
    before = await production.delivered()
    staging.name_owner(production.id)
    assert ((await staging.condition()).reason, await staging.delivered()) == ("FolderTaken", [])

    staging.name_owner(staging.id)
    assert (await staging.condition()).status == "True"
    assert (await staging.delivered())[1] == before[1], "it has the same key"
    assert (await production.condition()).reason == "FolderTaken"
    after = await production.delivered()
    assert after[0] != before[0]
    return before[0], after[0]


async def test_with_sts_a_team_cannot_change_the_owner_and_the_former_owner_cannot_write(sites):
    production, staging = sites
    before, after = await hand_over(production, staging)
    assert production.bucket.files() == ["namespaces/.owners/team-a.json"]
    await as_team(production, before).write("namespaces/team-a/x", b"{}", only_new=False)
    for data, key in ((before, "namespaces/.owners/team-a.json"), (after, "namespaces/team-a/x")):
        with pytest.raises(Failure) as refused:
            await as_team(production, data).write(key, b"{}", only_new=False)
        assert refused.value.reason == "AccessDenied"


async def test_azure(sites, azurite):
    create_container(azurite.url, "owner-team-a")
    place = {"azure": {"account": ACCOUNT, "containerPrefix": "owner-"}, "endpoint": azurite.url}
    for one in sites:
        one.backups["destination"] = place | PROVIDED
        await one.offer("backups.team-a", "namespace", {"sas-token": container_sas("owner-team-a", "rwdl")})
    await hand_over(*sites)


@pytest.mark.compiled
async def test_google_cloud(sites, fake_gcs):
    create_google_bucket(fake_gcs.url, "owner-team-a")
    for one in sites:
        one.backups["destination"] = {"gcs": {"bucketPrefix": "owner-"}, "endpoint": fake_gcs.url} | PROVIDED
        await one.offer("backups.team-a", "namespace", {"credentials.json": service_account_key()})
    await hand_over(*sites)


async def test_a_folder_without_a_record_goes_only_to_the_site_of_its_backups(sites, tmp_path, monkeypatch):
    production, staging = sites
    (ca := tmp_path / "ca.crt").write_text("the CA of production")
    monkeypatch.setattr(site, "ROOT_CA_FILE", ca)
    keys = secret_folder(tmp_path / "keys", **PLATFORM)
    bucket = open_storage(
        BucketConfig(bucket=production.bucket.bucket, endpoint=production.bucket.url, credentials=keys)
    )
    prefix = "namespaces/team-a/prometheus/main"
    for number in range(PAGE_KEYS + 1):
        bucket.write(f"{prefix}/a-{number}", b"")
    claim_prefix(bucket, f"{prefix}/shard-0", Owner(namespace="team-a", name="main", uid="lost"))
    production.client.access.ca_data = ca.read_bytes()
    staging.client.access.ca_data = b"the CA of staging"

    assert ((await staging.condition()).reason, await staging.delivered()) == ("FolderTaken", [])
    assert (await production.condition()).status == "True"

    production.client.access.ca_data = b"a new CA"
    production.restart()
    assert (await production.condition()).status == "True"
