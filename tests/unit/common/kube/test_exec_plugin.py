"""Exec credential plugins, as real processes against a TLS server."""

import asyncio
import base64
import json
import os
import traceback

import pytest

from common.kube.client import Client
from common.kube.errors import Unauthorized
from common.kube.kubeconfig import ConfigError
from common.kube.resource import CONFIG_MAP
from tests.support.kube.api_server import until
from tests.support.kube.authentication import CA, V1, Plugin, SecureApi, kopf_watching
from tests.unit.common.control.reconcile.test_controller import box

both_forms = pytest.mark.parametrize("form", ["token", "certificate"])
SECRET = "s3cret"


@pytest.fixture
async def api(tmp_path):
    async with SecureApi(tmp_path).serving() as server:
        yield server


@pytest.fixture
def plugin(tmp_path):
    return Plugin(tmp_path)


async def read(client, times=1):
    await asyncio.gather(*(client.get(CONFIG_MAP, "a", "x") for _ in range(times)))


async def startup_error(api, user):
    with pytest.raises(ConfigError) as raised:
        async with Client(api.access(user)):
            pass
    assert SECRET not in "".join(traceback.format_exception(raised.value))
    return str(raised.value)


@both_forms
async def test_an_expired_credential_is_replaced_before_use_and_a_valid_one_is_cached(api, plugin, form):
    plugin.issue("expired", form, "2020-01-01T00:00:00Z")
    async with Client(api.access(plugin.user())) as client:
        plugin.issue("first", form, "2999-01-01T00:00:00.123456789+02:00")
        await read(client, 3)
        await read(client)
    assert api.identities == ["first"] * 4
    assert len(plugin.runs) == 2


@both_forms
async def test_concurrent_401s_run_the_plugin_once(api, plugin, form):
    plugin.issue("first", form)
    async with Client(api.access(plugin.user())) as client:
        await read(client)
        api.accepted = "second"
        plugin.issue("second", form)
        await read(client, 10)
    assert api.identities.count("second") == 10
    assert len(plugin.runs) == 2


async def test_a_persistent_401_is_reported(api, plugin):
    api.accepted = "other"
    async with Client(api.access(plugin.user())) as client:
        with pytest.raises(Unauthorized):
            await read(client)
    assert api.identities == ["first"]


async def test_the_client_recovers_after_a_plugin_failure(api, plugin):
    async with Client(api.access(plugin.user())) as client:
        api.accepted = "second"
        plugin.script("exit 3")
        with pytest.raises(Unauthorized, match="exit code 3"):
            await read(client)
        plugin.script("cat credential")
        plugin.issue("second")
        await read(client)
    assert api.identities == ["first", "second"]


@both_forms
async def test_kopf_keeps_watching_with_a_renewed_credential(api, plugin, form):
    plugin.issue("first", form)
    async with kopf_watching(api, api.access(plugin.user() | {"as": "jane"})) as (keys, _):
        await api.watching.wait()
        api.accepted = "second"
        plugin.issue("second", form)
        api.watching.clear()
        api.cut_watches()
        await api.watching.wait()
        await api.put("boxes", box())
        await until(lambda: keys, 60)
    assert api.identities[-1] == "second"
    assert api.headers[-1]["Impersonate-User"] == "jane"


@pytest.mark.parametrize("script", ["cat credential", "exit 1"])
async def test_kopf_exits_for_a_restart_when_it_cannot_authenticate(api, plugin, script):
    async with kopf_watching(api, api.access(plugin.user())) as (_, task):
        await api.watching.wait()
        api.accepted = "other"
        plugin.script(script)
        api.cut_watches()
        await until(task.done, 60)
        assert task.exception() is not None
    assert len(plugin.runs) == 2


async def test_a_login_that_kopf_started_outlives_kopf(api, plugin, tmp_path):
    access = api.access(plugin.user())
    plugin.script("until [ -e proceed ]; do sleep 0.05; done; cat credential")
    async with kopf_watching(api, access):
        await until(lambda: plugin.runs, 60)
    (tmp_path / "proceed").touch()
    await access.authenticate()
    assert (access.token, len(plugin.runs)) == ("first", 1)


async def test_a_slow_plugin_does_not_block_the_loop_and_outlives_a_cancelled_caller(api, plugin, tmp_path):
    plugin.script("until [ -e proceed ]; do sleep 0.05; done; cat credential")
    access = api.access(plugin.user())
    caller = asyncio.create_task(access.authenticate())
    await until(lambda: plugin.runs, 60)
    caller.cancel()
    (tmp_path / "proceed").touch()
    await access.authenticate()
    assert (access.token, len(plugin.runs)) == ("first", 1)


async def test_a_plugin_that_hangs_times_out(api, plugin, monkeypatch):
    monkeypatch.setattr("common.kube.exec_plugin.TIMEOUT_SECONDS", 0)
    plugin.script("exec sleep 600")
    assert "did not finish" in await startup_error(api, plugin.user())


async def test_the_plugin_is_found_in_path_and_gets_its_inputs(api, plugin, tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    plugin.script('printf "%s\\n" "$1" "$PROFILE" "$KUBERNETES_EXEC_INFO" > inputs; cat credential')
    user = plugin.user(command="plugin", args=["a b"], env=[{"name": "PROFILE", "value": "p"}], provideClusterInfo=True)
    extension = {"name": "client.authentication.k8s.io/exec", "extension": {"audience": "x"}}
    await api.access(user, extensions=[extension]).authenticate()
    argument, variable, info = (tmp_path / "inputs").read_text().splitlines()
    assert (argument, variable) == ("a b", "p")
    cluster = {
        "server": api.url,
        "tls-server-name": "api.test",
        "certificate-authority-data": base64.b64encode(CA.certificate).decode(),
        "config": {"audience": "x"},
    }
    assert json.loads(info) == {
        "apiVersion": V1,
        "kind": "ExecCredential",
        "spec": {"interactive": False, "cluster": cluster},
    }


async def test_a_static_token_takes_precedence(api, plugin):
    async with Client(api.access(plugin.user() | {"token": "first"})) as client:
        await read(client)
    assert plugin.runs == []


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        (
            {"command": "./gone", "installHint": "Use apt."},
            "gone' was not found; install it or correct exec.command. Use apt.",
        ),
        ({"command": "./credential"}, "Permission denied"),
        ({"args": SECRET}, "exec.args"),
        ({"env": [{"name": "a=b", "value": SECRET}]}, "exec.env"),
        ({"apiVersion": f"{V1}alpha1"}, f"not supported; use {V1}"),
        ({"apiVersion": f"{V1}beta1"}, f"did not answer with {V1}beta1"),
        ({"interactiveMode": "Always"}, "in a terminal"),
    ],
)
async def test_an_unusable_exec_field_is_explained(api, plugin, fields, message, monkeypatch):
    monkeypatch.setattr(os, "isatty", lambda descriptor: False)
    assert message in await startup_error(api, plugin.user(**fields))


@pytest.mark.parametrize(
    ("status", "message"),
    [
        (SECRET, "valid ExecCredential"),
        ({"token": SECRET, "expirationTimestamp": "soon"}, "valid ExecCredential"),
        ({}, "neither a token nor"),
        ({"token": f"{SECRET}\n"}, "control characters"),
        ({"clientKeyData": SECRET}, "only one of"),
        ({"clientKeyData": SECRET, "clientCertificateData": SECRET}, "matching PEM pair"),
    ],
)
async def test_invalid_output_is_explained_but_not_quoted(api, plugin, status, message):
    plugin.answer(status)
    assert message in await startup_error(api, plugin.user())


async def test_stderr_of_a_failing_plugin_reaches_the_user(api, plugin, capfd):
    plugin.script('echo "$1"; echo "Session expired" >&2; exit 7')
    assert "exit code 7" in await startup_error(api, plugin.user(args=[SECRET]))
    assert capfd.readouterr() == ("", "Session expired\n")
