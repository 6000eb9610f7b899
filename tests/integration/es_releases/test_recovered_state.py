"""A recovered cluster has what its application needs in order to write, and nothing that acts on other systems."""

import asyncio

import pytest

from common.storage.failure import Failure
from es_operator.backup.jobs.fingerprint import read_fingerprints
from es_operator.client.lifecycle import resume_lifecycle
from es_operator.client.rehearsal import persistent_settings
from es_operator.settings.observation import EXCLUDE_SETTING, LIFECYCLE_PAUSED_SETTING
from tests.integration.es_releases.conftest import HOST, RELEASES
from tests.integration.es_releases.jobs import ONE_SHARD
from tests.support.es.setting_scenarios import put
from tests.support.ports import free_port

pytestmark = pytest.mark.timeout(1200)
KEPT = "search.default_search_timeout"
REMOTE = "cluster.remote.other.seeds"
LIFECYCLE_INTERVAL = "indices.lifecycle.poll_interval"


async def install(cluster, name):
    await cluster.api.request("PUT", f"/_ingest/pipeline/{name}", {"processors": []})
    template = {"index_patterns": [f"{name}-*"], "settings": ONE_SHARD | {"default_pipeline": name}}
    await cluster.api.request("PUT", f"/_template/{name}", template)
    await cluster.api.request("PUT", f"/{name}-000001", {"aliases": {name: {"is_write_index": True}}})
    await cluster.append(name)


async def test_application_writes_and_rolls_over_after_two_losses(cluster):
    await install(cluster, "shop")
    bound = {REMOTE: [f"{HOST}:{free_port()}"], EXCLUDE_SETTING: "old-node"}
    await put(cluster.client, persistent={KEPT: "77s", **bound})
    for documents in (2, 3):
        await cluster.snapshot("nightly")
        await cluster.lose()
        results = [await cluster.recover() for _ in ("the first pod", "its replacement")]
        await cluster.api.request("POST", "/shop/_rollover")
        await cluster.append("shop")
        assert await cluster.count("shop") == documents
        settings = await persistent_settings(cluster.client)
        assert (settings[KEPT], settings.keys() & bound) == ("77s", set())
        for result in results:
            assert all(name in " ".join(result.skipped) for name in bound) == (documents == 2)


async def test_snapshot_does_not_hide_the_state_that_a_recovery_left_out(cluster):
    await install(cluster, "shop")
    await put(cluster.client, persistent={KEPT: "77s"})
    await cluster.snapshot("nightly")
    await cluster.lose()
    assert "global state: includeGlobalState is false" in (await cluster.recover(global_state=False)).skipped
    await install(cluster, "blog")
    await cluster.snapshot("nightly")
    await cluster.lose()
    assert "ingest pipeline shop" in " ".join((await cluster.recover()).skipped)
    await cluster.append("shop")
    await cluster.append("blog")
    assert (await persistent_settings(cluster.client))[KEPT] == "77s"

    await cluster.api.request("DELETE", "/shop-000001")
    await cluster.api.request("DELETE", "/_ingest/pipeline/shop")
    await cluster.snapshot("nightly")
    await cluster.lose()
    await cluster.recover()
    assert "shop" not in await cluster.api.request("GET", "/_ingest/pipeline")


async def test_running_cluster_keeps_its_state(cluster):
    await cluster.write("orders")
    await put(cluster.client, persistent={KEPT: "77s"})
    await cluster.snapshot("nightly")
    await cluster.api.request("DELETE", "/orders")
    await put(cluster.client, persistent={KEPT: "5s"})
    await cluster.restore(indices=("orders",))
    assert (await persistent_settings(cluster.client))[KEPT] == "5s"


async def test_drill_compares_and_writes(cluster):
    await install(cluster, "shop")
    await cluster.write("orders", "orders", "archive")
    await cluster.api.request("POST", "/orders/_flush")
    await cluster.api.request("PUT", "/archive/_settings", {"index.blocks.write": True})
    await cluster.snapshot("nightly")
    await cluster.lose()
    result = await cluster.restore(drill=True)
    compared = 0 if cluster.api.version.major == 6 else 3
    assert f"Restored 3 indices, compared {compared} " in result.verified
    assert "wrote to 3 " in result.verified
    assert not result.unchecked
    await cluster.api.request("POST", "/_refresh")
    assert await cluster.counts() == {"orders": 3, "archive": 1, "shop-000001": 3}


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_drill_fails_if_an_index_takes_no_write(cluster):
    await install(cluster, "shop")
    await cluster.api.request("DELETE", "/_ingest/pipeline/shop")
    await cluster.snapshot("nightly")
    await cluster.lose()
    with pytest.raises(Failure, match=r"WriteRejected: shop .*pipeline with id \[shop\]"):
        await cluster.restore(drill=True)


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
async def test_drill_fails_if_a_data_stream_cannot_roll_over(cluster):
    await cluster.create_streams("events")
    await cluster.snapshot("nightly")
    await cluster.lose()
    with pytest.raises(Failure, match="WriteRejected: Data stream events was restored, but cannot roll over"):
        await cluster.restore(drill=True, global_state=False)


@pytest.mark.parametrize("node", RELEASES[-1:], indirect=True)
@pytest.mark.parametrize(("change", "problem"), [({"writes": 2}, "1 of the 2 writes"), ({"documents": 2}, "had 2")])
async def test_drill_fails_if_an_index_has_less_than_was_recorded(cluster, monkeypatch, change, problem):
    async def overstate(snapshots):
        return {name: one._replace(**change) for name, one in (await read_fingerprints(snapshots)).items()}

    await cluster.write("orders")
    monkeypatch.setattr("es_operator.backup.jobs.backup.read_fingerprints", overstate)
    await cluster.snapshot("nightly")
    await cluster.lose()
    with pytest.raises(Failure, match=f"DataDiffers: Index orders .*{problem}"):
        await cluster.restore(drill=True)


@pytest.mark.parametrize("node", RELEASES[:1], indirect=True)
async def test_copy_keeps_an_expired_index_until_it_becomes_a_replacement(cluster):
    """Only this release has the ILM module."""
    policy = {"phases": {"delete": {"min_age": "0s", "actions": {"delete": {}}}}}
    await cluster.api.request("PUT", "/_ilm/policy/expire", {"policy": policy})
    await put(cluster.client, persistent={LIFECYCLE_INTERVAL: "1s"})
    await cluster.write("orders")
    await cluster.snapshot("nightly")
    await cluster.lose()
    await cluster.recover(copy=True)
    await cluster.api.request("PUT", "/orders/_settings", {"index.lifecycle.name": "expire"})
    await asyncio.sleep(5)
    assert (await cluster.api.request("GET", "/_ilm/status"))["operation_mode"] == "STOPPED"
    assert await cluster.count("orders") == 1
    assert LIFECYCLE_PAUSED_SETTING in await cluster.client.settings()
    await resume_lifecycle(cluster.client)
    assert LIFECYCLE_PAUSED_SETTING not in await cluster.client.settings()
    while await cluster.count("orders"):  # noqa: ASYNC110
        await asyncio.sleep(0.5)
