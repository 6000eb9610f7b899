"""The keystore's file format, and when its entries are written."""

from __future__ import annotations

import base64
import hashlib
import struct
import zlib
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import cache
from typing import Any

import msgspec
import pytest
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from common.control.key import Key
from common.control.operator import World
from common.kube.client import Client
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret
from common.resources.kind import CustomResource
from es_operator.api import v1
from es_operator.api.versions import Version
from es_operator.cluster import state
from es_operator.cluster.calls import WriteKeystore
from es_operator.cluster.state import KeyOrigin, KeystoreState
from es_operator.keystore.act import write_keystore
from es_operator.keystore.act_file import SEED_ENTRY, decode_keystore, encode_keystore
from es_operator.keystore.act_repository_keys import parse_s3_credentials
from es_operator.keystore.objects import client_name, keystore_file_name, keystore_format
from es_operator.operator import OPERATOR
from tests.support.actions import action_name
from tests.support.es.observations import calls, new, replaced, resource, running, spec_of
from tests.support.kube.api_server import ApiServer

KEY = Key(v1.KIND.key, "ns", "c")
SCHEDULE = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "backups", "secretName": "s3"}}
derive_key = cache(hashlib.pbkdf2_hmac)  # it takes 0.1 s, and a process uses one salt for each format


def opened(file: bytes, form: int) -> dict[str, str]:
    """Decode a keystore the way Elasticsearch does: header, checksum, key from the empty password, entries."""
    order = "<" if form >= 5 else ">"
    bits = 32 if form >= 7 else 16
    magic, length = struct.unpack_from(">IB", file)
    at = 5 + length
    assert (magic, file[5:at], struct.unpack_from(">i", file, at)) == (0x3FD76C17, b"elasticsearch.keystore", (form,))
    assert struct.unpack(">Q", file[-8:])[0] == zlib.crc32(file[:-8])
    assert file[at + 4] == 0, "no password"
    parts = []
    at = at + 9
    for _ in range(3):
        (length,) = struct.unpack_from(f"{order}i", file, at)
        parts.append(file[at + 4 : at + 4 + length])
        at += 4 + length
    assert at == len(file) - 16
    salt, iv, sealed = parts
    key = derive_key("sha512", b"", salt, 210_000 if form >= 6 else 10_000, bits)
    plain = AESGCM(key).decrypt(iv, sealed, salt)
    entries = {}
    at = 4
    for _ in range(struct.unpack_from(">i", plain)[0]):
        (length,) = struct.unpack_from(">H", plain, at)
        name = plain[at + 2 : at + 2 + length].decode()
        at = at + 2 + length
        if form <= 3:
            assert plain[at : at + 8] == b"\0\6STRING"
            at += 8
        (length,) = struct.unpack_from(">i", plain, at)
        entries[name] = plain[at + 4 : at + 4 + length].decode()
        at = at + 4 + length
    return entries


@pytest.mark.parametrize("form", [3, 4, 5, 6, 7])
def test_entries_round_trip(form: int) -> None:
    entries = {SEED_ENTRY: "x" * 20, "s3.client.a.secret_key": 'with "quotes", a\nline and ü'}
    assert opened(encode_keystore(entries, form), form) == entries
    assert decode_keystore(encode_keystore(entries, form)) == {name: value.encode() for name, value in entries.items()}


def test_a_damaged_file_is_not_decoded():
    file = encode_keystore({SEED_ENTRY: "x"}, 4)
    for damaged in (b"", b"text", file[:60], file[:-30], file[:-20] + bytes(20)):
        assert decode_keystore(damaged) is None


def test_keystore_format_depends_on_the_version() -> None:
    """The formats come from real servers. A node replaces a keystore with an older format and stops reading ours."""
    versions = {
        "6.3.0": 3, "6.7.2": 3, "7.0.1": 3, "6.8.23": 4, "7.1.0": 4, "7.17.29": 4, "8.0.0": 5, "8.13.4": 5, "8.14.0": 6,
        "8.17.10": 6, "8.18.0": 7, "9.2.0": 7,
    }  # fmt: skip
    assert {v: keystore_format(Version(*map(int, v.split(".")))) for v in versions} == versions


def test_credentials_are_read_from_either_secret_format() -> None:
    pair = {"access_key": "a", "secret_key": "b"}
    assert parse_s3_credentials({"access-key": b"a\n", "secret-key": b"b"}) == pair
    assert (
        parse_s3_credentials({"credentials": b"[default]\naws_access_key_id = a\naws_secret_access_key = b\n"}) == pair
    )
    assert parse_s3_credentials({"access-key": b"a"}) == {}
    assert parse_s3_credentials({"credentials": b"no such file"}) == {}


def test_client_name_changes_with_the_credentials_without_revealing_them() -> None:
    one = {"access_key": "a", "secret_key": "b"}
    other = {"access_key": "a", "secret_key": "c"}
    assert client_name("my.s3", one, "seed") != client_name("my.s3", other, "seed")
    assert client_name("my.s3", one, "seed").startswith("my-s3-"), "a dot would end the client's name"
    assert client_name("my.s3", one, "seed") != client_name("my.s3", one, "another cluster's seed")


def test_a_cluster_has_a_keystore_before_its_first_node() -> None:
    (first, *_) = calls_and_kinds(replaced(new(), keystore=None))
    assert first == "ConfigMap"
    assert calls_and_kinds(replaced(new(), keystore=None))[1:3] == ["KeepKeys", "StatefulSet"]


def calls_and_kinds(observed: Any) -> list[str]:
    from es_operator.analyze import analyze

    return [str(getattr(s.action, "object", {}).get("kind") or action_name(s.action)) for s in analyze(observed).steps]


def test_only_changed_credentials_and_new_formats_are_written() -> None:
    held = KeystoreState(formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", client="s3-a")})
    observed = running(spec_of(snapshots=[SCHEDULE]), keystore=held, s3_secrets={"s3": "1"})
    assert [c for c in calls(analyzed(observed)) if isinstance(c, WriteKeystore)] == []
    changed = replaced(observed, s3_secrets={"s3": "2"})
    assert WriteKeystore(("s3",), (7,)) in calls(analyzed(changed))
    older = replaced(observed, keystore=msgspec.structs.replace(held, formats=frozenset({4})))
    assert WriteKeystore(("s3",), (7,)) in calls(analyzed(older))


def analyzed(observed: Any) -> Any:
    from es_operator.analyze import analyze

    return analyze(observed)


class Stage:
    """A cluster and its Secrets on a fake API server."""

    def __init__(self, api: ApiServer, client: Client) -> None:
        self.api = api
        self.client = client
        self.resource: CustomResource = resource(spec_of(snapshots=[SCHEDULE]))
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
        self.world.store(SECRET).decode = msgspec.json.Decoder(Object).decode

    async def give(self, annotations: dict[str, str] | None = None, **keys: str) -> None:
        data = {k.replace("_", "-"): base64.b64encode(v.encode()).decode() for k, v in keys.items()}
        metadata = {"name": "s3", "namespace": "ns", "annotations": annotations or {}}
        await self.api.put("secrets", {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data})

    async def keep(self, *formats: int) -> tuple[dict[str, str], KeyOrigin | None]:
        """Write the keystore, and return its entries and the recorded state of the source Secret."""
        await write_keystore(WriteKeystore(("s3",), formats or (7,)), KEY, self.resource, self.world, self.client)
        found = await self.secret()
        assert {keystore_file_name(f) for f in state.decode_keystore_state(found.metadata.annotations).formats} <= set(
            found.data
        )
        known = state.decode_keystore_state(found.metadata.annotations)
        return opened(found.data[keystore_file_name(7, known.settings.suffix)], 7), known.origins.get("s3")

    async def secret(self) -> Secret:
        found = await read_secret(self.client, "ns", "c-es-keystore")
        assert found is not None
        return found


@asynccontextmanager
async def stage(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Stage]:
    monkeypatch.setattr("es_operator.keystore.act.SECRET_PROPAGATION_SECONDS", 0.0)
    api = ApiServer("ns")
    async with api.client() as client:
        yield Stage(api, client)


async def test_previous_credentials_are_kept_for_running_snapshots(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as env:
        await env.give(access_key="a", secret_key="b")
        _, first = await env.keep()
        await env.give(access_key="a", secret_key="c")
        entries, second = await env.keep()
        assert first is not None and second is not None
        assert (second.former, second.client != first.client) == (first.client, True)
        assert entries[f"s3.client.{first.client}.secret_key"] == "b"
        assert entries[f"s3.client.{second.client}.secret_key"] == "c"
        await env.give(access_key="a", secret_key="d")
        entries, third = await env.keep()
        assert third is not None
        assert "b" not in entries.values(), "only the most recent previous credentials are kept"


async def test_recreated_keystore_has_the_client_that_a_running_job_names(monkeypatch):
    async with stage(monkeypatch) as env:
        await env.give(access_key="a", secret_key="b")
        _, before = await env.keep()
        await env.api.remove("secrets", "ns", "c-es-keystore")
        _, after = await env.keep()
        assert after.client == before.client


async def test_client_keeps_its_name_while_the_credentials_are_the_same(monkeypatch):
    """This also holds for a name that a release has derived from the keystore's seed."""
    async with stage(monkeypatch) as env:
        await env.give(access_key="a", secret_key="b")
        before, _ = await env.keep()
        await env.api.remove("secrets", "ns", "s3")
        await env.give(access_key="a", secret_key="b")
        after, _ = await env.keep()
        assert after == before


async def test_a_secret_with_only_a_ca_selects_the_nodes_identity(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as env:
        await env.give(**{"ca.crt": "PEM"})
        entries, source = await env.keep()
        assert source is not None
        assert (source.client, source.complaint, list(entries)) == ("default", "", [SEED_ENTRY])


async def test_unchanged_keystore_is_not_rewritten(monkeypatch: pytest.MonkeyPatch) -> None:
    """A node that reloads its keystore during a change must find a complete file with the same seed."""
    async with stage(monkeypatch) as env:
        await env.give(access_key="a", secret_key="b")
        entries, _ = await env.keep()
        before = (await env.secret()).data[keystore_file_name(7)]
        again, _ = await env.keep(7, 4)
        found = await env.secret()
        assert (found.data[keystore_file_name(7)], again) == (before, entries)
        assert opened(found.data[keystore_file_name(4)], 4) == entries


async def test_secret_without_credentials_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as env:
        await env.give(user="a")
        _, origin = await env.keep()
        assert origin is not None
        assert (origin.client, "access-key and secret-key" in origin.complaint) == ("", True)


async def test_s3_keys_can_be_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as env:
        await env.give(access_key="a", secret_key="b")
        before, _ = await env.keep()
        await write_keystore(WriteKeystore((), (7,), remove_s3_keys=True), KEY, env.resource, env.world, env.client)
        assert opened((await env.secret()).data[keystore_file_name(7)], 7) == {SEED_ENTRY: before[SEED_ENTRY]}


def test_aws_key_names_are_read_even_if_an_earlier_release_rejected_the_secret() -> None:
    data = {"AWS_ACCESS_KEY_ID": b"a", "AWS_SECRET_ACCESS_KEY": b"b\n"}
    assert parse_s3_credentials(data) == {"access_key": "a", "secret_key": "b"}
    held = KeystoreState(formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", complaint="needs the keys")})
    observed = running(spec_of(snapshots=[SCHEDULE]), keystore=held, s3_secrets={"s3": "1"})
    assert WriteKeystore(("s3",), (7,)) not in calls(analyzed(observed))
    snapshots = msgspec.structs.replace(observed.snapshots, secret_keys={"s3": frozenset(data)})
    assert WriteKeystore(("s3",), (7,)) in calls(analyzed(replaced(observed, snapshots=snapshots)))


async def test_renewed_credentials_replace_those_of_a_running_snapshot_and_keep_the_secure_settings(monkeypatch):
    expiring = {"triad.dev/credentials-expire": "2030-01-01T00:00:00Z"}
    async with stage(monkeypatch) as env:
        await env.give(expiring, access_key="a", secret_key="b", session_token="first")
        env.resource = resource(spec_of(snapshots=[SCHEDULE], secureSettings=["s3"]))
        before, origin = await env.keep()
        await env.give(expiring, access_key="a", secret_key="b", session_token="second")
        await write_keystore(WriteKeystore((), (), keep_settings=True), KEY, env.resource, env.world, env.client)
        after = opened((await env.secret()).data[keystore_file_name(7)], 7)
        assert after == before | {f"s3.client.{origin.client}.session_token": "second"}
        assert after["session-token"] == "first"


@pytest.mark.parametrize(("client", "writes"), [("s3-1-renewed", 1), ("s3-1", 0)])
def test_a_paused_cluster_gets_only_renewed_credentials(client, writes):
    held = KeystoreState(formats=frozenset({7}), origins={"s3": KeyOrigin(version="1", client=client)})
    observed = running(spec_of(snapshots=[SCHEDULE], paused=True), keystore=held, s3_secrets={"s3": "1"})
    assert calls(analyzed(observed)) == []
    renewed = replaced(observed, s3_secrets={"s3": "2"})
    assert calls(analyzed(renewed)) == [WriteKeystore((), (), keep_settings=True)] * writes
