"""The pods and Secrets of an OpenSearch cluster with TLS."""

from __future__ import annotations

from typing import Any

import bcrypt
import pytest
import yaml

from common.features.certificates.parse import parse_certificate
from es_operator.auth.observe import read_credentials
from es_operator.auth.security_config import MANAGED, merge, password_hashes
from es_operator.cluster.observation import Observation
from es_operator.settings.objects import node_settings
from es_operator.upgrade.observation import Release
from es_operator.upgrade.rules import target_release
from es_operator.workload.objects import pod_template
from tests.support.es.observations import spec_of
from tests.support.es.security import DAY, Stage, stage

ROLE = {"name": "app", "cluster": ["monitor"], "indices": [{"names": ["app-*"], "privileges": ["all", "crud"]}]}
AUTH = {"roles": [ROLE], "users": [{"name": "app", "passwordSecret": {"name": "mine"}, "roles": ["app"]}]}
CONFIG = "/usr/share/opensearch/config"


def secured(version: str = "2.19.4", **more: Any) -> dict[str, Any]:
    return spec_of(version=version, distribution="opensearch", **{"tls": {"mode": "Own"}, **more})


def template(observed: Observation) -> dict[str, Any]:
    assert observed.version is not None
    return pod_template(observed, observed.layout.groups[0], Release(version=observed.version, image="i"), {})


async def settings(spec: dict[str, Any]) -> dict[str, Any]:
    async with stage(spec) as play:
        observed = await play.see()
    found = node_settings(observed, observed.layout.groups[0], target_release(observed).version)
    return {name.removeprefix("plugins.security."): value for name, value in found.items()}


async def restart_trigger(play: Stage) -> dict[str, str]:
    observed = await play.see()
    return dict(template(observed)["metadata"]["annotations"])


async def test_pod_enables_the_plugin_without_demo_certificates_or_users() -> None:
    async with stage(secured()) as play:
        pod = template(await play.see())["spec"]
    (node,) = pod["containers"]
    assert {e["name"] for e in node["env"] if e["name"].startswith("DISABLE")} == {"DISABLE_INSTALL_DEMO_CONFIG"}
    replaced = {m["mountPath"] for m in node["volumeMounts"] if m["name"] == "users"}
    assert replaced == {f"{CONFIG}/opensearch-security/{file}" for file in ("internal_users.yml", "roles_mapping.yml")}
    assert "file-realm" not in str(pod)
    assert "elasticsearch/" not in str(pod)


async def test_nodes_get_the_ca_of_the_admin_certificate_but_not_its_key() -> None:
    async with stage(secured()) as play:
        volumes = template(await play.see())["spec"]["volumes"]
    (admin,) = (v["secret"] for v in volumes if v.get("secret", {}).get("secretName") == "c-es-admin-tls")
    assert [item["key"] for item in admin["items"]] == ["ca.crt"]


async def test_settings_name_the_subjects_of_the_issued_certificates() -> None:
    found = await settings(secured())
    async with stage(secured()) as play:
        await play.start()
        observed = await play.see()
        node = parse_certificate((await play.secret("c-es-transport-tls")).data["tls.crt"])
        credentials = await read_credentials(observed, observed.tls.config, play.world)
    assert credentials is not None
    assert credentials.certificate is not None
    assert found["authcz.admin_dn"] == [f"CN={parse_certificate(credentials.certificate.certificate).common_name}"]
    assert found["nodes_dn"] == [f"CN={node.common_name}"]
    assert not [name for name in found if name.startswith("xpack")]


async def test_users_ca_cannot_issue_an_admin_certificate_for_http() -> None:
    tls = {"mode": "Secrets", "httpSecret": "h", "transportSecret": "t"}
    found = await settings(secured(tls=tls))
    assert found["ssl.http.pemtrustedcas_filepath"] == "tls/admin/ca.crt"
    assert found["nodes_dn"] == ["*"]
    assert (await settings(secured(tls=tls, config={"plugins.security.nodes_dn": ["CN=a"]})))["nodes_dn"] == ["CN=a"]


@pytest.mark.parametrize(("version", "reloads"), [("2.18.0", False), ("2.19.0", False), ("2.19.1", True)])
async def test_renewal_restarts_only_nodes_that_cannot_reload(version: str, reloads: bool) -> None:
    assert ("ssl.certificates_hot_reload.enabled" in await settings(secured(version))) is reloads
    async with stage(secured(version)) as play:
        first = await restart_trigger(play)
        await play.start()
        assert await restart_trigger(play) == first, "issuing the first certificates restarts nothing"
        play.now += 61 * DAY
        assert await play.turn() == ["Certify http transport admin"]
        assert (await restart_trigger(play) == first) is reloads


async def test_nodes_that_cannot_reload_restart_to_trust_a_new_ca_and_again_to_use_it() -> None:
    async with stage(secured("2.18.0")) as play:
        await play.start()
        triggers = [await restart_trigger(play)]
        play.edit(secured("2.18.0"), rotate_authority="a", drop_former_authority="a")
        for untrusting in (("p",), ()):
            play.unfollowed = {"untrusting_pods": untrusting, "stale": ("p",)}
            while await play.turn():
                pass
            triggers.append(await restart_trigger(play))
    assert len({str(trigger) for trigger in triggers}) == 3


async def test_users_secret_holds_the_users_and_translated_roles() -> None:
    password = 'pä"ss:\n'.encode() + b"x" * 100
    async with stage(secured(auth=AUTH)) as play:
        await play.put("mine", {"password": password})
        await play.turn()
        files = (await play.secret("c-es-users")).data
    users = yaml.safe_load(files["internal_users.yml"])
    roles = yaml.safe_load(files["roles.yml"])
    assert set(users) == {"_meta", "app", "elastic", "triad-operator"}
    assert bcrypt.checkpw(password[:72], users["app"]["hash"].encode())
    assert users["elastic"]["opendistro_security_roles"] == ["all_access"]
    assert roles["app"]["index_permissions"] == [
        {"index_patterns": ["app-*"], "allowed_actions": ["indices_all", "crud"]}
    ]
    assert {"cluster_monitor", "indices:data/write/bulk"} <= set(roles["app"]["cluster_permissions"])
    assert set(yaml.safe_load(files["roles_mapping.yml"])) == {"_meta"}


async def test_user_keeps_the_password_of_a_deleted_secret() -> None:
    async with stage(secured(auth=AUTH)) as play:
        await play.put("mine", {"password": b"x"})
        await play.start()
        before = password_hashes((await play.secret("c-es-users")).data)
        await play.lose("mine")
        assert await play.turn() == ["WriteUsers"]
        assert password_hashes((await play.secret("c-es-users")).data)["app"] == before["app"]


def test_merge_removes_only_the_operators_entries() -> None:
    existing = {"gone": {"hash": "a", **MANAGED}, "own": {"hash": "b", "reserved": True}, "app": {"hash": "c"}}
    desired = {"app": {"hash": "d", **MANAGED}}
    assert merge(existing, desired) == {"own": existing["own"], **desired}
