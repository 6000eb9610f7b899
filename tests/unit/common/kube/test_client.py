from __future__ import annotations

import asyncio
import json
import time
from contextlib import nullcontext
from datetime import UTC, datetime
from email.utils import format_datetime
from pathlib import Path
from typing import Literal

import msgspec
import pytest
import yaml
from aiohttp import web
from hypothesis import given
from hypothesis import strategies as st

from common.kube import transport
from common.kube.client import Client, annotate_pod, yaml_safe
from common.kube.codec import WatchEvent
from common.kube.config import ClientConfig
from common.kube.errors import ApiError, Conflict, Forbidden, Gone, Invalid, TooManyRequests, Unreachable
from common.kube.objects import Object, ObjectMeta, RawObject
from common.kube.resource import CONFIG_MAP, LEASE, SECRET
from tests.support.kube.api_server import ApiServer, config_map, failure, until


async def test_missing_object_is_none() -> None:
    api = ApiServer()
    async with api.client() as client:
        assert await client.get(CONFIG_MAP, "a", "x") is None
        assert await client.get_as(CONFIG_MAP, "a", "x", Object) is None
        assert not await client.delete(CONFIG_MAP, "a", "x")


@pytest.mark.parametrize("clock_skew", [300.0, 0.0, -300.0])
async def test_now_follows_the_api_server_clock(clock_skew: float) -> None:
    """With a local clock five minutes ahead, a new pod would appear to have been unresponsive for five minutes."""
    api = ApiServer()
    now = time.time()
    async with api.client() as client:
        stamp = format_datetime(datetime.fromtimestamp(now - clock_skew, UTC), usegmt=True)
        api.answers.append(web.json_response({}, headers={"Date": stamp}))
        await client.get(CONFIG_MAP, "a", "x")
        assert abs(client.now() - (now - clock_skew)) < 5


async def test_apply_sends_a_server_side_apply_patch() -> None:
    api = ApiServer()
    async with api.client() as client:
        await client.apply(config_map("x", key="1"), "etcd-operator")
        assert api.requests == [
            ("PATCH", "/api/v1/namespaces/a/configmaps/x?fieldManager=etcd-operator&force=true"),
        ]
        assert api.headers[0]["Content-Type"] == "application/apply-patch+yaml"
        assert json.loads(api.bodies[0]) == config_map("x", key="1") | {"metadata": {"name": "x", "namespace": "a"}}


async def test_list_is_paginated(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("common.kube.client.PAGE_SIZE", 2)
    api = ApiServer()
    async with api.client() as client:
        for name in "abcde":
            await api.put("configmaps", {"metadata": {"name": name, "namespace": "a", "labels": {"app": "x"}}})
        items, version = await client.list_(CONFIG_MAP, "a", Object, "app in (x, y)")
        assert [o.metadata.name for o in items] == list("abcde")
        assert version == str(api.version)
        assert len(api.requests) == 3
        assert "labelSelector=app%20in%20%28x%2C%20y%29" in api.requests[0][1]
        assert "resourceVersion" not in api.requests[0][1]


async def test_expired_list_is_retried_without_pagination(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("common.kube.client.PAGE_SIZE", 2)
    api = ApiServer()
    async with api.client() as client:
        for name in "abc":
            await api.put("configmaps", config_map(name))

        def expire() -> None:
            api.answers.append(failure(410, "Expired"))
            api.on_page = lambda: None

        api.on_page = expire
        items, _ = await client.list_(CONFIG_MAP, "a", Object)
        assert [o.metadata.name for o in items] == list("abc")
        assert "limit" not in api.requests[-1][1]


class Switches(msgspec.Struct):
    metadata: ObjectMeta
    data: dict[str, Literal["on", "off"]]


async def test_undecodable_object_is_skipped_and_reported() -> None:
    api = ApiServer()
    async with api.client() as client:
        await api.put("configmaps", config_map("good", switch="on"))
        await api.put("configmaps", config_map("odd", switch="broken"))
        items, _ = await client.list_(CONFIG_MAP, None, Switches)
        assert [o.metadata.name for o in items] == ["good"]


@pytest.mark.parametrize(
    ("code", "error"), [(403, Forbidden), (409, Conflict), (410, Gone), (422, Invalid), (400, Invalid), (500, ApiError)]
)
async def test_status_codes_map_to_exceptions(code: int, error: type[ApiError]) -> None:
    api = ApiServer()
    async with api.client() as client:
        api.answers.append(failure(code, "Because", "so it is"))
        with pytest.raises(error, match="Because: so it is"):
            await client.get(CONFIG_MAP, "a", "x")


async def test_unknown_field_is_invalid_despite_status_500() -> None:
    """Treating this 500 as a server error would retry forever and block all later steps."""
    message = "failed to create typed patch object (a/x; apps/v1, Kind=StatefulSet): .spec.template.spec.tolerationz"
    api = ApiServer()
    async with api.client() as client:
        api.answers.append(failure(500, "", message))
        with pytest.raises(Invalid, match="tolerationz"):
            await client.get(CONFIG_MAP, "a", "x")


async def test_error_without_a_status_body_keeps_its_code() -> None:
    api = ApiServer()
    async with api.client() as client:
        api.answers.append(web.Response(status=503, text="<html>try later</html>"))
        with pytest.raises(ApiError, match="try later") as raised:
            await client.get(CONFIG_MAP, "a", "x")
        assert raised.value.status == 503


@pytest.mark.parametrize("method", ["apply", "create", "get", "merge_patch"])
async def test_rejected_secret_is_not_quoted(method: str) -> None:
    api = ApiServer()
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "x", "namespace": "a"},
        "data": {"k": "s3cret"},
    }
    causes = [{"reason": "FieldValueInvalid", "field": "data[k]", "message": 'Invalid value: "s3cret"'}]
    async with api.client() as client:
        api.answers.append(failure(422, "Invalid", 'Secret "x" is invalid: "s3cret"', details={"causes": causes}))
        calls = {
            "apply": lambda: client.apply(secret, "m"),
            "create": lambda: client.create(secret),
            "get": lambda: client.get(SECRET, "a", "x"),
            "merge_patch": lambda: client.merge_patch(SECRET, "a", "x", secret),
        }
        with pytest.raises(Invalid) as raised:
            await calls[method]()
        assert "s3cret" not in str(raised.value)
        assert "data[k]: FieldValueInvalid" in str(raised.value)


async def test_retry_after_is_honored() -> None:
    api = ApiServer()
    counted: list[tuple[str, str]] = []
    async with api.client() as client:
        client._transport._count = lambda method, code: counted.append((method, code))
        await api.put("configmaps", config_map("x"))
        for code in (429, 503):
            answer = failure(code, "Busy")
            answer.headers["Retry-After"] = "0"
            api.answers.append(answer)
        assert await client.get(CONFIG_MAP, "a", "x") is not None
        assert counted == [("GET", "429"), ("GET", "503"), ("GET", "200")]


async def test_retries_are_limited() -> None:
    api = ApiServer()
    async with api.client() as client:
        for _ in range(transport.MAX_ATTEMPTS):
            answer = failure(429, "TooManyRequests")
            answer.headers["Retry-After"] = "0"
            api.answers.append(answer)
        with pytest.raises(TooManyRequests):
            await client.get(CONFIG_MAP, "a", "x")
        assert len(api.requests) == transport.MAX_ATTEMPTS


async def test_failed_precondition_prevents_deletion() -> None:
    api = ApiServer()
    async with api.client() as client:
        put = await api.put("configmaps", config_map("x"))
        with pytest.raises(Conflict):
            await client.delete(CONFIG_MAP, "a", "x", uid="another")
        assert await client.delete(CONFIG_MAP, "a", "x", uid=put["metadata"]["uid"], propagation="Orphan")
        sent = json.loads(api.bodies[-1])
        assert sent["propagationPolicy"] == "Orphan"


@pytest.mark.parametrize("resource", [CONFIG_MAP, SECRET], ids=["ConfigMap", "Secret"])
async def test_patch_of_a_replaced_object_is_a_conflict(resource):
    """The error for a Secret is reduced to its causes."""
    api = ApiServer()
    cause = {"field": "metadata.uid", "reason": "FieldValueInvalid"}
    message = f'{resource.kind} "x" is invalid: metadata.uid: Invalid value: "earlier": field is immutable'
    api.answers.append(web.json_response({"message": message, "details": {"causes": [cause]}}, status=422))
    async with api.client() as client:
        with pytest.raises(Conflict, match=f"{resource.kind} x was replaced"):
            await client.merge_patch(resource, "a", "x", {"metadata": {"uid": "earlier"}})


async def test_denial_by_a_policy_that_quotes_the_uid_field_is_not_a_conflict():
    api = ApiServer()
    api.answers.append(failure(422, "Invalid", "denied request: failed expression: object.metadata.uid in params.uids"))
    async with api.client() as client:
        with pytest.raises(Invalid):
            await client.merge_patch(CONFIG_MAP, "a", "x", {"metadata": {"uid": "current"}})


@pytest.mark.parametrize(("conflicts", "outcome"), [(4, nullcontext()), (5, pytest.raises(Conflict))])
async def test_status_patch_is_attempted_five_times_while_another_writer_keeps_winning(conflicts, outcome):
    api = ApiServer()
    for version in range(2, 2 + conflicts):
        api.answers.append(failure(409, "Conflict"))
        api.answers.append(web.json_response({"metadata": {"name": "x", "uid": "u", "resourceVersion": str(version)}}))
    api.answers.append(web.json_response({}))
    async with api.client() as client:
        with outcome:
            await client.patch_status(
                CONFIG_MAP, ObjectMeta(name="x", namespace="a", uid="u", resource_version="1"), {}
            )
    versions = [json.loads(body)["metadata"]["resourceVersion"] for body in api.bodies if body]
    assert versions == ["1", "2", "3", "4", "5"]


async def test_pod_is_annotated_unless_it_was_deleted_or_replaced() -> None:
    api = ApiServer()
    async with api.client() as client:
        pod = await api.put("pods", {"metadata": {"name": "x", "namespace": "a"}, "spec": {}})
        await annotate_pod(client, "a", "deleted", "earlier", {"deleted": "1"})
        await annotate_pod(client, "a", "x", "earlier", {"replaced": "1"})
        await annotate_pod(client, "a", "x", pod["metadata"]["uid"], {"current": "1"})
        assert api.objects["pods"]["a", "x"]["metadata"]["annotations"] == {"current": "1"}
        api.answers.append(failure(422, "Invalid", "metadata.annotations: Too long"))
        with pytest.raises(Invalid, match="Too long"):
            await annotate_pod(client, "a", "x", pod["metadata"]["uid"], {"current": "2"})


@pytest.mark.parametrize("name", ["../../secrets/x", "..", ".", "", "a/b", "a%2fb"])
async def test_name_cannot_change_the_request_path(name: str) -> None:
    api = ApiServer()
    async with api.client() as client:
        with pytest.raises(Invalid, match="is not a valid object name"):
            await client.get(CONFIG_MAP, "a", name)
        assert api.requests == []


async def test_special_characters_in_a_name_are_escaped() -> None:
    api = ApiServer()
    async with api.client() as client:
        assert await client.get(CONFIG_MAP, "a", "x?watch=1#") is None
        assert api.requests == [("GET", "/api/v1/namespaces/a/configmaps/x%3Fwatch%3D1%23")]


async def test_refused_connection_is_unreachable() -> None:
    async with Client(ClientConfig(server="http://127.0.0.1:9")) as client:
        with pytest.raises(Unreachable, match="GET /api/v1"):
            await client.get(CONFIG_MAP, "a", "x")


async def test_dropped_connection_is_unreachable_and_a_patch_is_retried() -> None:
    hits = 0

    async def slam(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        nonlocal hits
        hits += 1
        await reader.readuntil(b"\r\n\r\n")
        writer.close()

    server = await asyncio.start_server(slam, "127.0.0.1", 0)
    port = server.sockets[0].getsockname()[1]
    async with server, Client(ClientConfig(server=f"http://127.0.0.1:{port}")) as client:
        with pytest.raises(Unreachable):
            await client.create(config_map("x"))
        assert hits == 1
        with pytest.raises(Unreachable):
            await client.apply(config_map("x"), "m")
        assert hits == 3


async def test_a_renewed_token_is_used_after_a_401(tmp_path: Path) -> None:
    api = ApiServer()
    token = tmp_path / "token"
    token.write_text("old")
    async with api.client(token_file=str(token)) as client:
        await api.put("configmaps", config_map("x"))
        assert await client.get(CONFIG_MAP, "a", "x") is not None
        token.write_text("new")
        api.answers.append(failure(401, "Unauthorized"))
        assert await client.get(CONFIG_MAP, "a", "x") is not None
        assert [h["Authorization"] for h in api.headers] == ["Bearer old", "Bearer old", "Bearer new"]


async def test_impersonation_is_sent() -> None:
    api = ApiServer()
    async with api.client(user="somebody", groups=("one", "two")) as client:
        await client.get(CONFIG_MAP, "a", "x")
        assert api.headers[0]["Impersonate-User"] == "somebody"
        assert api.headers[0]["Impersonate-Group"]


async def test_watch_yields_changes_and_drops_an_incomplete_line() -> None:
    api = ApiServer()
    since = str(api.version)
    async with api.client() as client:
        whole = json.dumps({"type": "ADDED", "object": config_map("x")})
        api.watch_lines.extend([whole[:30], whole[30:] + "\n", whole[:40]])
        events = [event async for event in client.watch(CONFIG_MAP, None, Object, since)]
        assert [type(e) for e in events] == [WatchEvent]
        assert "timeoutSeconds" in api.requests[0][1]
        assert "allowWatchBookmarks=1" not in api.requests[0][1]


async def test_silent_watch_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("common.kube.client.WATCH_SECONDS", (0, 0))
    monkeypatch.setattr(transport, "WATCH_GRACE_SECONDS", 0.2)
    api = ApiServer()
    since = str(api.version)
    async with api.client() as client:
        with pytest.raises(Unreachable, match="WATCH /api/v1/configmaps"):
            async for _ in client.watch(CONFIG_MAP, None, Object, since):
                pass


async def test_watches_do_not_block_requests() -> None:
    api = ApiServer()
    since = str(api.version)
    async with api.client() as client:
        await api.put("configmaps", config_map("x"))
        watches = [client.watch(CONFIG_MAP, None, Object, since) for _ in range(transport.MAX_CONCURRENT_REQUESTS + 5)]
        async with asyncio.timeout(10):
            await asyncio.gather(*(anext(w) for w in watches))
            assert await client.get(CONFIG_MAP, "a", "x") is not None
        for watch in watches:
            await watch.aclose()


async def test_slow_requests_do_not_delay_the_lease() -> None:
    api = ApiServer()
    api.hung.add("configmaps")
    async with api.client() as client:
        slow = [
            asyncio.create_task(client.get(CONFIG_MAP, "a", "x")) for _ in range(transport.MAX_CONCURRENT_REQUESTS * 2)
        ]
        await until(lambda: len(api.requests) == transport.MAX_CONCURRENT_REQUESTS)
        async with asyncio.timeout(10):
            assert await client.get(LEASE, "a", "x") is None
        for task in slow:
            task.cancel()
        await asyncio.gather(*slow, return_exceptions=True)


async def test_queued_requests_do_not_time_out() -> None:
    api = ApiServer()
    async with api.client() as client:
        await asyncio.gather(*(client.apply(config_map(f"x{n}"), "m") for n in range(300)))
        assert len(api.objects["configmaps"]) == 300


def test_cached_payload_does_not_retain_the_page() -> None:
    page = b'{"metadata":{"name":"x"},"spec":{"a":1},"status":"' + b"x" * 100_000 + b'"}'
    body = msgspec.json.decode(page, type=RawObject)
    assert isinstance(body.spec, msgspec.Raw)
    assert len(memoryview(body.spec).obj) < 100


@given(st.text())
def test_apply_body_is_unchanged_by_yaml_parsing(text: str) -> None:
    sent = yaml_safe(msgspec.json.encode({"k": text}))
    assert msgspec.json.decode(sent) == {"k": text}
    assert yaml.load(sent, Loader=yaml.CSafeLoader) == {"k": text}
