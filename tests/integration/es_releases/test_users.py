"""The login check of an ElasticsearchUser, and the invalidation of its API keys and tokens, on real nodes."""

import asyncio
import base64
import shutil
import tempfile
import time
from pathlib import Path
from uuid import uuid4

import aiohttp
import pytest

from common.kube.address import ForwardedAddress
from common.resources.fields import PasswordSource
from deploy.local.images.elasticsearch import HERE
from deploy.local.images.java_plugin import compile_plugin
from es_operator.api.security import Auth, ElasticsearchUser
from es_operator.api.user_permissions import IndexGrant, Permissions
from es_operator.api.versions import parse_version
from es_operator.auth.act import hash_password
from es_operator.auth.objects import desired_realm, realm_files
from es_operator.auth.observation import OPERATOR_USER
from es_operator.client import users
from es_operator.client.cluster import connect
from es_operator.client.credentials import Credentials
from es_operator.tls.objects import tls_settings
from es_operator.users.controller import check_node
from es_operator.users.objects import revision_role, revocations_role, with_accounts, with_key_search, with_revocations
from es_operator.users.observation import Ledger, RealmAccount
from tests.integration.es_releases.conftest import HOST, RELEASES, Node
from tests.support.es.observations import new

pytestmark = pytest.mark.timeout(1200)

APP = ElasticsearchUser(name="app", password_secret=PasswordSource(name="app"), roles=["superuser"])
REALM = desired_realm(new().layout, Auth(users=[APP]))
LEDGER = Ledger(revoked={"app": 1.0})
PASSWORD = "a-password"
PERMISSIONS = {
    "shop.app.1": Permissions(["all"], [IndexGrant(names=["shop-*"], privileges=["read"])]),
    "shop.admin.2": Permissions(roles=["superuser"]),
    "1.2.3": Permissions(),
    "shop.typo.4": Permissions(["of_a_later_version"]),
}


@pytest.fixture(scope="module", params=[release for release in RELEASES if release.startswith("elasticsearch")])
def node(request):
    with tempfile.TemporaryDirectory() as folder:
        node = Node(request.param, Path(folder))
        secure(node.folder / node.release, node.release.partition("-")[2])
        try:
            node.start()
            yield node
        finally:
            node.kill()


def secure(home, version):
    """Enable the operator's realms, without TLS. The security index needs an analyzer that the test archives lack."""
    settings = {name: value for name, value in tls_settings(parse_version(version)).items() if ".ssl." not in name}
    settings |= {f"xpack.security.authc.{service}.enabled": True for service in ("api_key", "token")}
    lines = "\n".join(f"{name}: {str(value).lower()}" for name, value in settings.items())
    config = home / "config/elasticsearch.yml"
    config.write_text(config.read_text().replace("xpack.security.enabled: false", lines))
    accounts = {name: RealmAccount(permissions, "1") for name, permissions in PERMISSIONS.items()}
    realm = with_revocations(with_accounts(REALM, accounts, opensearch=False), LEDGER)
    realm = with_key_search(realm, parse_version(version))
    for name, content in realm_files(realm, dict.fromkeys(realm.users, hash_password(PASSWORD.encode()))).items():
        (home / "config" / name).write_bytes(content)
    if not version.startswith("6"):
        target = home / "modules/analysis"
        sources = shutil.copytree(HERE / "analysis_plugin/8", home / "sources/7-8").parent
        compile_plugin(sources, "dev.triad.analysis.Analysis", home, version, "elasticsearch", target)


def address(node):
    return ForwardedAddress(HOST, lambda _: (HOST, node.port))


def login(user, password=PASSWORD):
    return Credentials(ca_bundle=b"", server_name="", user=user, password=password)


async def problem(node, user, permissions):
    revision = revision_role(REALM, permissions)
    reason = await check_node(login(user), revision, permissions.roles, address(node), opensearch=False)
    return reason and reason.code


async def status(node, authorization):
    url = f"http://{HOST}:{node.port}/_security/_authenticate"
    async with aiohttp.request("GET", url, headers={"authorization": authorization}) as response:
        return response.status


@pytest.fixture
async def operator(node):
    async with connect([address(node)], login(OPERATOR_USER)) as client:
        while (await client.send("GET", "/_license", timeout=60))[0] != 200:  # noqa: ASYNC110
            await asyncio.sleep(0.5)
        yield client


async def test_login_check_sees_the_loaded_permissions(node, operator):
    problems = [await problem(node, user, permissions) for user, permissions in PERMISSIONS.items()]
    assert problems == [None, None, None, "PrivilegeUnknown"]
    assert await problem(node, "shop.app.1", Permissions(["all"])) == "Provisioning"
    assert await problem(node, "shop.new.5", Permissions()) == "Provisioning"
    assert await users.role_exists(operator, "monitoring_user")
    assert not await users.role_exists(operator, "no such role")


async def test_operator_sees_the_loaded_revocations(operator):
    assert revocations_role(LEDGER) in await users.own_index_patterns(operator)


async def issue(node, credentials):
    """Return the headers with a new API key and a new token of a user."""
    async with connect([address(node)], credentials) as client:
        key = await client.request("POST", "/_security/api_key", {"name": uuid4().hex, "role_descriptors": {}}, 60)
        grant = {"grant_type": "password", "username": credentials.user, "password": credentials.password}
        token = await client.request("POST", "/_security/oauth2/token", grant, 60)
    encoded = base64.b64encode(f"{key['id']}:{key['api_key']}".encode()).decode()
    return f"ApiKey {encoded}", f"Bearer {token['access_token']}"


async def test_api_key_and_token_are_invalidated(node, operator):
    owner = "shop.app.1"
    await users.invalidate(operator, [owner], [owner])  # the basic license has no tokens
    await operator.request("POST", "/_license/start_trial?acknowledge=true", timeout=60)
    headers = await issue(node, login(owner))
    await users.invalidate(operator, ["1.2.3"], ["1.2.3"])
    assert [await status(node, header) for header in headers] == [200, 200]
    assert await users.security_indices(operator)
    assert (await users.oldest_api_keys(operator, time.time())).keys() == {owner}

    await users.invalidate(operator, [owner], [owner])
    assert [await status(node, header) for header in headers] == [401, 401]
    assert await users.oldest_api_keys(operator, time.time()) == {}


async def test_namesake_in_another_realm_keeps_its_credentials(node, operator):
    await operator.send("POST", "/_license/start_trial?acknowledge=true", timeout=60)
    await operator.request("PUT", "/_security/user/app", {"password": "of-the-namesake", "roles": ["superuser"]}, 60)
    headers = (*await issue(node, login("app")), *await issue(node, login("app", "of-the-namesake")))
    await users.invalidate(operator, ["app"], ["app"])
    assert [await status(node, header) for header in headers] == [401, 401, 200, 200]
