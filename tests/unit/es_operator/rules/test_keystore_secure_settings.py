"""The user's own keystore entries."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.kube.errors import Conflict
from es_operator.act.keystore_file import SEED_ENTRY
from es_operator.observation import state
from es_operator.observation.environment import Environment
from es_operator.observation.state import SecureSettingsState
from es_operator.rules.scaling import desired_workloads
from es_operator.rules.upgrade import target_release
from tests.support.es.observations import KEYSTORE, new, replaced, resource, spec_of
from tests.unit.es_operator.act.test_keystore import Stage, calls_and_kinds, stage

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
