"""The resync finds changes to custom resources that the watches missed."""

from __future__ import annotations

import json
from contextlib import contextmanager
from dataclasses import replace

import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.process.source import ResourceSource
from common.kube.errors import Forbidden, NotFound
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, failure
from tests.toy.operator import BOX, OLD_BOX
from tests.unit.common.control.reconcile.test_controller import box


async def test_a_deleted_crd_does_not_stop_the_resync_of_other_kinds() -> None:
    api = ApiServer()
    events = list[Key]()
    world = World((BOX, OLD_BOX), (), clock=lambda: 1e9)
    gone = decode(OLD_BOX, json.dumps(box() | {"metadata": box()["metadata"] | {"uid": "u"}}).encode())
    world.custom[OLD_BOX.key].put(gone)
    api.answers.append(failure(404, "NotFound"))
    async with api.client() as client:
        with pytest.raises(NotFound):
            await ResourceSource(world, (BOX, OLD_BOX), events.append).resync(client, [None])
    assert events == [Key(OLD_BOX.key, "a", "x")]
    assert not world.custom[OLD_BOX.key].all()


async def test_resync_finds_an_edit_that_no_watch_reported() -> None:
    """A kind that was not yet served when the watches started is not watched."""
    api = ApiServer()
    events = list[Key]()
    world = World((BOX,), (), clock=lambda: 1e9)
    async with api.client() as client:
        source = ResourceSource(world, (BOX,), events.append)
        await api.put("boxes", box())
        await source.resync(client, [None])
        await source.resync(client, [None])
        await api.put("boxes", box() | {"spec": {"size": 7}})
        await source.resync(client, [None])
    assert events == [Key(BOX.key, "a", "x")] * 2


@pytest.mark.parametrize("optional", [True, False])
async def test_a_denied_list_counts_as_a_failure_unless_its_kind_is_optional(optional):
    """An operator for some namespaces may not list classes, and must not raise an alert about that."""
    api = ApiServer()
    kind = replace(BOX, optional=optional)
    source = ResourceSource(World((kind,), (), clock=lambda: 1e9), (kind,), lambda key: None)
    failures = []

    @contextmanager
    def count_failures(verb, resource):
        try:
            yield
        except Forbidden:
            failures.append(verb)
            raise

    source.instrument_request = count_failures
    api.answers.append(failure(403, "Forbidden"))
    async with api.client() as client:
        await source.resync_or_log(client, [None])
    assert failures == ([] if optional else ["list"])
