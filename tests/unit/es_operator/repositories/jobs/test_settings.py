"""The repository settings that each version is sent."""

import pytest

from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from es_operator.api.versions import parse_version
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.jobs.repository import ensure_repository, repository_settings
from es_operator.repositories.jobs.settings import settings_for_nodes
from tests.support.es.snapshot_api import Elasticsearch, error


class Nodes:
    """A fake of `GET /_nodes/settings`, which omits everything that its filter does not match."""

    def __init__(self, node):
        self.node = node

    async def send(self, method, path, *_):
        assert (method, path.partition("?")[0]) == ("GET", "/_nodes/settings")
        return 200, {"nodes": {"id": self.node}} if self.node else {}


async def sent(version, client="", node=None, more=None, **place):
    settings = repository_settings(BucketConfig(bucket="b", **place), "", client) | (more or {})
    found = await settings_for_nodes(SnapshotClient(Nodes(node), parse_version(version)), settings)
    return {name: value for name, value in found.items() if name not in ("bucket", "region")}


@pytest.mark.parametrize("version", ["2.19.1", "3.4.0", "7.17.29", "8.18.0", "9.0.0"])
async def test_a_region_is_sent_with_its_endpoint(version):
    assert await sent(version, region="eu-north-1") == {"endpoint": "https://s3.eu-north-1.amazonaws.com"}
    assert (await sent(version, "keys", region="cn-north-1"))["endpoint"] == "https://s3.cn-north-1.amazonaws.com.cn"


async def test_no_other_endpoint_is_overridden():
    assert await sent("8.19.0", region="eu-north-1") == {}
    assert await sent("2.19.1", region="eu-north-1", endpoint="http://s3") == {"endpoint": "http://s3"}
    configured = {"settings": {"s3": {"client": {"default": {"endpoint": "vpce.example.com"}}}}}
    assert await sent("2.19.1", node=configured, region="eu-north-1") == {}


@pytest.mark.parametrize(
    ("client", "role", "used"), [("", "arn:role", "web_identity"), ("", "none", None), ("keys", "arn:role", "keys")]
)
async def test_opensearch_uses_its_token_only_with_a_role_and_without_keys(client, role, used):
    assert (await sent("2.19.4", client, {"attributes": {"aws_role": role}})).get("client") == used


async def test_encryption_is_requested_in_the_words_of_the_version():
    assert await sent("8.19.0", encryption="AES256") == {"server_side_encryption": "true"}
    assert await sent("3.1.0", encryption="aws:kms", kms_key_id="alias/a") == {
        "endpoint": "https://s3.us-east-1.amazonaws.com",
        "server_side_encryption_type": "aws:kms",
        "server_side_encryption_kms_key_id": "alias/a",
    }


async def test_kms_is_never_dropped_silently_except_for_reading():
    with pytest.raises(Failure, match=r"DestinationUnsupported.*default encryption"):
        await sent("8.19.0", encryption="aws:kms")
    assert await sent("8.19.0", more={"readonly": "true"}, encryption="aws:kms") == {"readonly": "true"}


async def test_the_settings_of_the_default_client_reach_a_repository_with_keys():
    client = {"proxy": {"host": "proxy", "port": "3128"}, "disable_chunked_encoding": "true", "endpoint": "other"}
    node = {"settings": {"s3": {"client": {"default": client}}}}
    copied = {"proxy.host": "proxy", "proxy.port": "3128", "disable_chunked_encoding": "true"}
    assert await sent("8.19.0", "keys", node) == {"client": "keys", **copied}
    assert await sent("8.19.0", "", node) == {}


@pytest.mark.parametrize(("given", "region"), [("", "us-east-1"), ("eu-west-1", "eu-west-1")])
async def test_opensearch_always_gets_a_region_with_an_endpoint(given, region):
    settings = repository_settings(BucketConfig(bucket="b", endpoint="https://s3", region=given), "", "keys")
    assert (await settings_for_nodes(SnapshotClient(Nodes(None), parse_version("2.19.4")), settings))[
        "region"
    ] == region


@pytest.mark.parametrize(
    ("version", "region"), [("1.3.20", None), ("2.8.0", None), ("2.9.0", "us-east-1"), ("3.4.0", "us-east-1")]
)
async def test_opensearch_gets_a_region_for_aws_once_its_client_cannot_find_one(version, region):
    settings = repository_settings(BucketConfig(bucket="b"), "", "keys")
    found = await settings_for_nodes(SnapshotClient(Nodes(None), parse_version(version)), settings)
    assert found.get("region") == region


async def test_configured_region_takes_the_place_of_the_default():
    node = {"settings": {"s3": {"client": {"default": {"region": "eu-west-1"}}}}}
    assert (await sent("2.19.4", "keys", node))["endpoint"] == "https://s3.eu-west-1.amazonaws.com"


async def test_default_region_does_not_break_a_bucket_in_the_region_of_the_nodes():
    class InEurope(Elasticsearch):
        def _verify(self, name):
            if "region" in self.repositories[name]["settings"]:
                return error(500, "repository_verification_exception", "no access", "(Service: S3, Status Code: 301)")
            return super()._verify(name)

    es = InEurope("keys")
    settings = repository_settings(BucketConfig(bucket="b"), "", "keys")
    await ensure_repository(SnapshotClient(es, parse_version("3.4.0")), "backups", settings)
    assert "region" not in es.repositories["backups"]["settings"]


@pytest.mark.parametrize(("version", "client"), [("3.2.0", None), ("3.3.0", "netty"), ("9.2.0", None)])
async def test_opensearch_uses_the_client_that_reads_javas_trust_store(version, client):
    assert (await sent(version, endpoint="https://s3")).get("s3_async_client_type") == client
