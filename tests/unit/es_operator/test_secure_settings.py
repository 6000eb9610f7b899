"""The user's own entries of the keystore."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from common.kube.errors import Conflict
from es_operator.keystore import notes
from es_operator.keystore.file import SEED
from es_operator.keystore.notes import SettingsSeen
from es_operator.objects import workloads
from es_operator.rules.upgrade import release
from es_operator.surroundings import Surroundings
from tests.support.es.observations import KEYSTORE, new, replaced, resource, spec_of
from tests.unit.es_operator.test_keystore import Stage, calls_and_kinds, stage

SPEC = spec_of(secureSettings=["s3"])


async def kept(there: Stage, **settings: str) -> tuple[dict[str, str], str]:
    """The keystore's entries once the Secret has these, and their digest."""
    await there.give(**settings)
    entries, _ = await there.keep()
    del entries[SEED]
    return entries, notes.read((await there.secret()).metadata.annotations).settings.digest


def test_no_template_is_applied_before_the_keystore_has_them() -> None:
    secrets = (("s3", "2"),)
    seen = new(SPEC, around=Surroundings(secure_settings=secrets))
    assert calls_and_kinds(seen) == ["KeepKeys"]
    written = replaced(seen, keystore=replace(KEYSTORE, settings=SettingsSeen(secrets, "abc")))
    assert "KeepKeys" not in calls_and_kinds(written)
    (made,) = workloads(written, release(written))
    assert made["spec"]["template"]["metadata"]["annotations"]["triad.dev/secure-settings"] == "abc"


async def test_only_other_values_restart_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as there:
        there.resource = resource(SPEC)
        entries, first = await kept(there, password='a "b"\n')
        assert entries == {"password": 'a "b"\n'}
        assert await kept(there, **entries) == (entries, first)
        entries, second = await kept(there, password="c")
        assert (entries, second != first) == ({"password": "c"}, True)
        there.resource = resource(spec_of())
        assert await kept(there, password="c") == ({}, "")


async def test_no_keystore_is_written_without_a_secret_that_is_gone(monkeypatch: pytest.MonkeyPatch) -> None:
    async with stage(monkeypatch) as there:
        there.resource = resource(SPEC)
        with pytest.raises(Conflict, match="secureSettings"):
            await there.keep()
