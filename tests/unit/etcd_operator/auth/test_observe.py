"""Which passwords the operator and its Jobs log in with."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.features.certificates.observation import ObservedCertificate
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, SECRET
from common.resources.decode import decode
from common.resources.fields import PasswordSource
from common.workload.manifests import encode_data, object_metadata, secret_object
from etcd_operator.api.v1 import KIND, EtcdClusterSpec
from etcd_operator.auth.login import PasswordCredentials, encode_password_history
from etcd_operator.auth.observation import SYNCED_KEY, AuthObservation, desired_auth
from etcd_operator.auth.observe import auth_digest, observe_auth, observe_credentials, root_login
from etcd_operator.backup.objects import snapshot_job
from etcd_operator.client.cluster import EtcdError
from etcd_operator.tls.observation import TlsObservation, desired_tls_config
from etcd_operator.workload.names import object_labels
from tests.support.etcd.observations import KEY, cluster
from tests.support.etcd.tls import TlsHarness, tls_harness

ROOT_SECRET = PasswordSource(name="admin", key="pass")
AUTH = {"rootPasswordSecret": {"name": "admin", "key": "pass"}, "passwordLogin": True}
PROVIDED = {"mode": "Secrets", "serverSecret": "s", "clientSecret": "c"}


def login(play: TlsHarness, auth: Any, tls: dict[str, Any], common_name: str = "root") -> PasswordSource | None:
    spec = msgspec.convert({"version": "3.6.16", "auth": auth, "tls": tls}, EtcdClusterSpec)
    leaves = {"client": ObservedCertificate(common_name=common_name)}
    return root_login(KEY, spec, TlsObservation(config=desired_tls_config("db", spec.tls), leaves=leaves), play.world)


async def remember(play: TlsHarness, *passwords: str) -> None:
    metadata = object_metadata(KEY.namespace, "db-root-history", object_labels(KEY), None)
    data = encode_data(encode_password_history(passwords))
    stored = await play.api.put("secrets", secret_object(metadata, data, "Opaque"))
    play.world.remember(SECRET, msgspec.json.encode(stored))


async def passwords(play: TlsHarness, source: PasswordSource | None) -> tuple[str, ...] | None:
    credentials = await observe_credentials(KEY, "uid", source, None, play.world)
    return credentials.passwords if isinstance(credentials, PasswordCredentials) else None


@pytest.mark.parametrize(
    ("auth", "tls", "common_name", "expected"),
    [
        (AUTH, {"mode": "Off"}, "root", ROOT_SECRET),
        (AUTH, {"mode": "Own", "clientAuthentication": False}, "root", ROOT_SECRET),
        (AUTH, PROVIDED, "etcd", ROOT_SECRET),
        (AUTH, PROVIDED, "root", None),
        (AUTH, {"mode": "Own"}, "root", None),
        ({}, {"mode": "Off"}, "root", None),
        ({**AUTH, "passwordLogin": False}, {"mode": "Off"}, "root", None),
    ],
)
async def test_password_is_used_only_if_named_and_needed(auth, tls, common_name, expected) -> None:
    async with tls_harness() as play:
        assert login(play, auth, tls, common_name) == expected


async def test_password_stays_in_use_when_tls_is_turned_on() -> None:
    async with tls_harness() as play:
        await remember(play, "old")
        assert login(play, AUTH, {"mode": "Own"}) == ROOT_SECRET


async def test_earlier_passwords_follow_the_current_one() -> None:
    async with tls_harness() as play:
        await play.put("admin", {"pass": b"new\n"})
        await remember(play, "5", "4", "5", "3", "2", "1", "0")
        assert await passwords(play, ROOT_SECRET) == ("new\n", "5", "4", "3", "2", "1")
        assert await passwords(play, None) == ("5", "4", "3", "2", "1"), "needed to disable authentication"


async def test_secret_of_another_owner_is_not_sent_to_etcd() -> None:
    async with tls_harness() as play:
        await play.put("db-root-history", {"0": b"unrelated"})
        assert await passwords(play, None) is None
        assert await passwords(play, ROOT_SECRET) == ()


@pytest.mark.parametrize(("ready", "error"), [("True", ""), ("False", "timed out")])
async def test_users_that_cannot_be_read_are_reported_after_an_outage(monkeypatch, ready, error) -> None:
    """The record says that they matched the spec, but a rebuild may have brought back earlier ones."""

    def unreachable(*_, **__):
        raise EtcdError("timed out")

    monkeypatch.setattr("etcd_operator.auth.observe.session", unreachable)
    spec = {"version": "3.6.16", "auth": {}}
    status = {"conditions": [{"type": "Ready", "status": ready}]}
    manifest = {"metadata": {"namespace": KEY.namespace, "name": KEY.name}, "spec": spec, "status": status}
    resource = decode(KIND, msgspec.json.encode(manifest))
    digest = auth_digest(desired_auth(KEY.name, resource.spec.auth), {}, resource.spec.auth.enabled)
    record = {"metadata": {"namespace": KEY.namespace, "name": "db-auth"}, "data": {SYNCED_KEY: f"{digest} 7"}}
    async with tls_harness() as play:
        play.world.custom[KIND.key].put(resource)
        play.world.store(CONFIG_MAP).put(msgspec.json.decode(msgspec.json.encode(record), type=RawObject))
        assert (await observe_auth(KEY, resource.spec, "leader", None, play.world)).error == error


def test_job_mounts_only_the_password_key() -> None:
    observed = cluster("abc", snapshots=[{"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups"}}])
    assert "password" not in str(snapshot_job(observed, "one"))
    job = snapshot_job(msgspec.structs.replace(observed, auth=AuthObservation(login=ROOT_SECRET)), "one")
    assert job is not None
    pod = job["spec"]["template"]["spec"]
    assert {"--user=root", "--password-file=/var/run/triad/login/pass"} <= set(pod["containers"][0]["args"])
    mounted = next(volume["secret"] for volume in pod["volumes"] if volume["name"] == "login")
    assert (mounted["secretName"], mounted["items"]) == ("admin", [{"key": "pass", "path": "pass"}])
