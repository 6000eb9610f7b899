"""The user's own keystore entries."""

from __future__ import annotations

import msgspec
import pytest
from msgspec.structs import replace

from common.kube.errors import Conflict
from common.kube.objects import Pod
from es_operator.analyze import analyze
from es_operator.cluster import state
from es_operator.cluster.environment import Environment
from es_operator.cluster.state import SecureSettingsState
from es_operator.keystore.act import write_keystore
from es_operator.keystore.act_file import SEED_ENTRY
from es_operator.keystore.objects import keystore_file_name
from es_operator.keystore.rules import keystore_step, sync_secure_settings
from es_operator.membership.scaling import desired_workloads
from es_operator.upgrade.rules import target_release
from es_operator.workload.observe import parse_pod
from tests.support.es.observations import KEYSTORE, calls, condition, new, replaced, resource, running, spec_of
from tests.unit.es_operator.keystore.test_act import KEY, Stage, calls_and_kinds, opened, stage

SPEC = spec_of(secureSettings=["s3"])


async def kept(there: Stage, **settings: str) -> tuple[dict[str, str], str]:
    """Return the keystore's entries and their digest after the Secret is set to these values."""
    await there.give(**settings)
    entries, _ = await there.keep()
    del entries[SEED_ENTRY]
    return entries, state.decode_keystore_state((await there.secret()).metadata.annotations).settings.digest


def test_no_template_is_applied_before_the_keystore_is_written() -> None:
    secrets = (("s3", "2"),)
    observed = new(SPEC, environment=Environment(secure_settings=secrets))
    assert calls_and_kinds(observed) == ["KeepKeys"]
    written = replaced(observed, keystore=replace(KEYSTORE, settings=SecureSettingsState(secrets, "abc")))
    assert "KeepKeys" not in calls_and_kinds(written)
    (manifest,) = desired_workloads(written, target_release(written))
    assert manifest["spec"]["template"]["metadata"]["annotations"]["triad.dev/secure-settings"] == "abc"


async def test_only_changed_values_restart_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as there:
        there.resource = resource(SPEC)
        entries, first = await kept(there, password='a "b"\n')
        assert entries == {"password": 'a "b"\n'}
        assert await kept(there, **entries) == (entries, first)
        entries, second = await kept(there, password="c")
        assert (entries, second != first) == ({"password": "c"}, True)
        there.resource = resource(spec_of())
        assert await kept(there, password="c") == ({}, "")


async def test_keystore_is_not_written_while_a_secret_is_missing(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as there:
        there.resource = resource(SPEC)
        with pytest.raises(Conflict, match="secureSettings"):
            await there.keep()


async def template_of(there):
    """Return the pod template that follows from the keystore Secret."""
    keystore = state.decode_keystore_state((await there.secret()).metadata.annotations)
    observed = new(SPEC, keystore=keystore)
    (manifest,) = desired_workloads(observed, target_release(observed))
    return manifest["spec"]["template"]


async def mounted(there, template):
    """Return the entries that a pod of this template finds when it starts, without the seed."""
    (volume,) = (volume for volume in template["spec"]["volumes"] if volume["name"] == "keystore")
    entries = opened((await there.secret()).data[volume["secret"]["items"][0]["key"]], 7)
    del entries[SEED_ENTRY]
    return entries


async def rolled_out(there, **settings):
    await there.give(**settings)
    await there.keep()
    return await template_of(there)


@pytest.fixture
async def there(monkeypatch):
    async with stage(monkeypatch) as there:
        there.resource = resource(SPEC)
        yield there


async def test_a_node_that_dies_during_a_rollout_finds_the_settings_that_it_started_with(there):
    revisions = [{"known": "1"}, {"known": "2"}, {"known": "2", "unknown": "3"}, {}]
    templates = [await rolled_out(there, **settings) for settings in revisions]
    assert [await mounted(there, template) for template in templates] == revisions


async def test_reverting_the_settings_restores_the_template(there):
    first = await rolled_out(there, known="1")
    second = await rolled_out(there, known="2")
    await rolled_out(there, unknown="3")
    assert await rolled_out(there, known="2") == second
    assert await rolled_out(there, known="1") == first
    assert await mounted(there, first) == {"known": "1"}


async def test_a_node_with_earlier_settings_gets_new_snapshot_credentials(there):
    old = await rolled_out(there, access_key="a", secret_key="b")
    await rolled_out(there, access_key="a", secret_key="c")
    await rolled_out(there, access_key="a", secret_key="d")
    entries = await mounted(there, old)
    assert entries.pop("secret-key") == "b"
    assert sorted(value for name, value in entries.items() if name.endswith("secret_key")) == ["c", "d"]


def with_pods_of(template, keystore):
    """Return a running cluster whose pods and StatefulSet have this template."""
    observed = running(SPEC, keystore=keystore)
    pod = parse_pod(msgspec.convert({"metadata": {"name": "p", **template["metadata"]}}, Pod))
    return replaced(
        observed,
        environment=Environment(secure_settings=keystore.settings.secrets),
        pods=tuple(replace(found, keystore_suffix=pod.keystore_suffix) for found in observed.pods),
        workloads=tuple(replace(found, keystore_suffix=pod.keystore_suffix) for found in observed.workloads),
    )


async def reconcile(there, template):
    """Carry out the keystore's step for pods of this template, and return whether there was one."""
    keystore = state.decode_keystore_state((await there.secret()).metadata.annotations)
    step = keystore_step(with_pods_of(template, keystore))
    if step is not None:
        await write_keystore(step.action, KEY, there.resource, there.world, there.client)
    return step is not None


async def test_earlier_values_are_dropped_once_no_pod_mounts_them(there):
    await rolled_out(there, password="first")
    second = await rolled_out(there, password="second")
    third = await rolled_out(there, password="third")
    assert [await reconcile(there, second) for _ in range(2)] == [True, False]
    assert await mounted(there, second) == {"password": "second"}
    assert [await reconcile(there, third) for _ in range(2)] == [True, False]
    secret = await there.secret()
    assert not state.decode_keystore_state(secret.metadata.annotations).settings.previous
    assert opened(secret.data[keystore_file_name(7)], 7)["password"] == "third"


async def test_a_recreated_keystore_has_a_file_for_every_pod(there):
    await rolled_out(there, password="first")
    template = await rolled_out(there, password="second")
    await there.api.remove("secrets", "ns", "c-es-keystore")
    await there.keep()
    await reconcile(there, template)
    assert await mounted(there, template) == {"password": "second"}


def test_the_keystore_of_an_earlier_release_keeps_its_template_and_is_not_rewritten():
    annotation = '{"formats":[7],"origins":{},"settings":{"digest":"abc","secrets":[["s3","2"]]}}'
    keystore = state.decode_keystore_state({state.KEYSTORE_ANNOTATION: annotation})
    observed = with_pods_of({"metadata": {"annotations": {"triad.dev/secure-settings": "abc"}}}, keystore)
    (manifest,) = desired_workloads(observed, target_release(observed))
    template = manifest["spec"]["template"]
    assert template["metadata"]["annotations"]["triad.dev/secure-settings"] == "abc"
    assert "'elasticsearch.keystore.7'" in str(template["spec"]["volumes"])
    assert keystore_step(observed) is None


UNKNOWN = "unknown secure setting [unknown] please check that any required plugins are installed"


async def stalled(there, old, edited, error=UNKNOWN, **workload):
    """Return a cluster in which the first pod that got the new template has exited."""
    keystore = state.decode_keystore_state((await there.secret()).metadata.annotations)
    before = with_pods_of(old, keystore)
    after = with_pods_of(edited, keystore)
    failed = replace(after.pods[2], ready=False, exit_error=error, failure_reason="CrashLoopBackOff")
    pods = (*(replace(pod, revision="old") for pod in before.pods[:2]), failed)
    return replaced(after, pods=pods, workloads=(replace(after.workloads[0], **workload),))


async def carry_out(there, observed):
    (call,) = calls(analyze(observed))
    await write_keystore(call, KEY, there.resource, there.world, there.client)


@pytest.mark.parametrize("history", [[{}], [{"known": "1"}], [{"known": "1"}, {"known": "2"}], [{"known": "1"}, {}]])
async def test_a_recreated_pod_gets_the_previous_settings_once_a_node_has_refused_the_new_ones(there, history):
    old = [await rolled_out(there, **settings) for settings in history][-1]
    bad = await rolled_out(there, unknown="3")
    await carry_out(there, await stalled(there, old, bad))
    await there.keep()  # as for a snapshot's credentials
    assert await template_of(there) == old
    assert await mounted(there, old) == history[-1]

    repaired = with_pods_of(old, state.decode_keystore_state((await there.secret()).metadata.annotations))
    assert sync_secure_settings(repaired) is None
    assert condition(repaired, "Degraded").reason == "SettingRefused"
    assert UNKNOWN in condition(repaired, "Degraded").message


async def test_refused_settings_are_tried_again_after_a_change_of_the_secret_or_the_plugins(there):
    old = await rolled_out(there, known="1")
    bad = await rolled_out(there, unknown="2")
    await carry_out(there, await stalled(there, old, bad))
    await carry_out(there, await stalled(there, old, old, error="", plugins=("its-plugin",)))
    assert await template_of(there) == bad
    assert await mounted(there, bad) == {"unknown": "2"}

    await carry_out(there, await stalled(there, old, bad))
    assert await mounted(there, await rolled_out(there, known="3")) == {"known": "3"}
    assert state.decode_keystore_state((await there.secret()).metadata.annotations).settings.refused is None


async def test_settings_are_not_given_up_for_another_error_or_one_of_an_outdated_pod(there):
    old = await rolled_out(there, known="1")
    new = await rolled_out(there, known="2")
    assert sync_secure_settings(await stalled(there, old, new, error="unknown setting [x]")) is None
    assert sync_secure_settings(await stalled(there, old, new, update_revision="with-plugin")) is None
