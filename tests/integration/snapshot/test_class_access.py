"""The Secrets that the clusters of a class get from a real MinIO, on an in-memory API server."""

import asyncio
import json

import pytest
from pyrage import x25519

from common.control.key import Key
from common.control.operator import World
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.backups.keeper import CHECK_SECONDS, BackupAccessKeeper
from common.kube.lookup import Lookup
from common.kube.resource import SECRET as SECRETS
from common.kube.secrets import SecretCache, read_secret
from common.storage.backends.s3_sts import AccessKeys, Folder, Role, assume_role, check_confinement
from common.storage.secret_keys import OWN_NAMES
from common.testing.kubernetes.records import FakeBuckets
from common.workload.manifests import encode_data
from etcd_operator.api import v1_class
from etcd_operator.operator import OPERATOR
from tests.support.class_backups import etcd_cluster
from tests.support.kube.api_server import ApiServer
from tests.support.minio import REGION
from tests.support.s3_fixtures import MinIOBucket
from tests.support.servers import ACCESS, SECRET

PLATFORM = {"access-key": ACCESS, "secret-key": SECRET}
PROVIDED = {"namespaceSecrets": {"name": "backups"}}
HOUR = 3600


class Platform:
    """The operator's namespace `triad`, two teams, and a clock that can be ahead of MinIO's."""

    def __init__(self, api, client, bucket):
        self.api = api
        self.client = client
        self.bucket = bucket
        self.ahead = 0.0
        self.place = {"bucket": bucket.bucket, "endpoint": bucket.url}
        self.backups = {"destination": self.place | {"sts": {"secretName": "platform"}}}
        self.restart()

    def restart(self):
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: self.client.now() + self.ahead)
        self.world.secrets = SecretCache(self.client)
        self.world.lookup = Lookup(self.client, lambda: self.world.now)
        self.world.store(SECRETS).decode = next(w for w in OPERATOR.watches if w.resource == SECRETS).codec.decode
        self.finished = asyncio.Event()
        self.world.enqueue = lambda key: self.finished.set()
        self.keeper = BackupAccessKeeper(OPERATOR.name, v1_class.KIND, {}, self.world, self.client)

    def provide(self, place):
        """Use a container or bucket in memory. The tests of its real server are in test_folder_owner.py."""
        self.backups = {"destination": place | PROVIDED}
        self.world.open_records = FakeBuckets().open

    async def offer(self, name, purpose, data, namespace="triad"):
        labels = {"triad.dev/class-secret": purpose} if purpose else {}
        metadata = {"name": name, "namespace": namespace, "labels": labels}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": encode_data(data)}
        await self.api.put("secrets", secret)

    async def condition(self, team="team-a", after=CHECK_SECONDS):
        """Let time pass, and return the condition once the delivery has ended."""
        self.ahead += after
        cluster = etcd_cluster(self.backups, team)
        key = Key(cluster.kind.key, team, "db")
        for _ in range(2):  # the second delivery confirms what the first has written
            self.finished.clear()
            if (await self.keeper.maintain(key, cluster)).requeue_after is None:
                await self.finished.wait()
        plan = await self.keeper.maintain(key, cluster)
        assert plan.requeue_after is not None, "the deliveries come to rest"
        return plan.conditions[0]

    def names(self, team="team-a"):
        return recorded_grant(etcd_cluster(self.backups, team)).secret_names

    async def delivered(self, team="team-a"):
        """Return the entries of the credentials, and of the keys if there are any."""
        found = [await read_secret(self.client, team, name) for name in self.names(team)]
        return [secret.data for secret in found if secret is not None]

    def folder(self, team):
        return Folder(bucket=self.bucket.bucket, path=f"namespaces/{team}", region=REGION, endpoint=self.bucket.url)


@pytest.fixture
async def platform(minio, monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "triad")
    api = ApiServer("kube-system", "triad", "team-a", "team-ab")
    async with api.client() as client:
        created = Platform(api, client, MinIOBucket(minio))
        await created.offer("platform", "sts", PLATFORM)
        yield created


async def test_each_team_gets_credentials_for_its_own_folder(platform):
    for team in ("team-a", "team-ab"):
        assert (await platform.condition(team)).status == "True"
        (data,) = await platform.delivered(team)
        await check_confinement(AccessKeys(*(data[name].decode() for name in OWN_NAMES)), platform.folder(team))
        assert SECRET.encode() not in b"".join(data.values())


async def test_credentials_are_renewed_after_a_third_of_their_lifetime_and_not_by_a_restart(platform):
    await platform.condition()
    first = await platform.delivered()
    platform.restart()
    await platform.condition(after=3.5 * HOUR)
    assert await platform.delivered() == first
    await platform.condition(after=HOUR)
    assert await platform.delivered() != first


async def test_a_failed_renewal_keeps_the_credentials_and_says_how_long_they_last(platform):
    await platform.condition()
    before = await platform.delivered()
    await platform.offer("platform", "sts", PLATFORM | {"secret-key": "revoked"})
    failing = await platform.condition()
    assert (failing.status, failing.reason) == ("False", "IdentityRejected")
    assert "work until" in failing.message
    assert "cannot run since" in (await platform.condition(after=12 * HOUR)).message
    assert await platform.delivered() == before


async def test_a_lost_namespace_gets_the_same_key(platform):
    platform.backups["clientEncryption"] = {"secretName": "root"}
    await platform.offer("root", "encryption", {"key.txt": str(x25519.Identity.generate())})
    await platform.condition()
    credentials, keys = await platform.delivered()
    for name in platform.names():
        await platform.api.remove("secrets", "team-a", name)
    platform.restart()
    assert (await platform.condition()).status == "True"
    new_credentials, new_keys = await platform.delivered()
    assert (new_keys, new_credentials != credentials) == (keys, True)

    await platform.offer("root", "encryption", {"key.txt": str(x25519.Identity.generate())})
    assert (await platform.condition()).reason == "RootKeyRemoved"
    assert keys["key.txt"] in (await platform.delivered())[1].values()


@pytest.mark.parametrize("purpose", ["", "sts", "encryption"])
async def test_a_secret_that_is_not_offered_to_namespaces_is_not_copied(platform, purpose):
    platform.provide({"azure": {"account": "acme", "containerPrefix": "b-"}})
    await platform.offer("backups.team-a", purpose, {"sas-token": "sr=c&sig=x"})
    assert (await platform.condition()).reason == "ClassSecretMissing"
    assert await platform.delivered() == []


async def test_provided_s3_keys_are_copied_only_if_they_are_confined(platform):
    platform.backups = {"destination": platform.place | PROVIDED}
    await platform.offer("backups.team-a", "namespace", PLATFORM)
    assert (await platform.condition()).reason == "CredentialsNotConfined"
    assert await platform.delivered() == []

    role = Role(session_name="test", seconds=HOUR)
    own, _ = await assume_role(AccessKeys(ACCESS, SECRET), role, platform.folder("team-a"))
    confined = {"access-key": own.access_key, "secret-key": own.secret_key, "session-token": own.session_token}
    await platform.offer("backups.team-a", "namespace", confined | {"notes": "private"})
    assert (await platform.condition()).status == "True"
    assert await platform.delivered() == [{name: value.encode() for name, value in confined.items()}]


@pytest.mark.parametrize(
    ("data", "status"),
    [
        ({"sas-token": "?sr=c&sig=x"}, "True"),
        ({"sas-token": "srt=sco&sig=x"}, "False"),
        ({"account-key": "x"}, "False"),
    ],
)
async def test_azure_needs_a_token_for_one_container(platform, data, status):
    platform.provide({"azure": {"account": "acme", "containerPrefix": "b-"}})
    await platform.offer("backups.team-a", "namespace", data)
    assert (await platform.condition()).status == status


async def test_two_namespaces_cannot_share_a_google_service_account(platform):
    platform.provide({"gcs": {"bucketPrefix": "acme-"}})

    async def provide(team, account):
        await platform.offer(
            f"backups.{team}", "namespace", {"credentials.json": json.dumps({"client_email": account})}
        )

    await provide("team-a", "a@example.com")
    await provide("team-ab", "a@example.com")
    refused = await platform.condition()
    assert (refused.reason, "team-ab" in refused.message) == ("CredentialsNotConfined", False)
    await provide("team-ab", "ab@example.com")
    assert (await platform.condition()).status == "True"


async def test_a_secret_of_the_team_is_left_alone(platform):
    await platform.offer(platform.names()[0], "", {"own": "value"}, "team-a")
    assert (await platform.condition()).reason == "NameTaken"
    assert await platform.delivered() == [{"own": b"value"}]
