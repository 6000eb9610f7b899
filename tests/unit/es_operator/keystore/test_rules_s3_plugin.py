"""S3 keys reach the keystore only where every node has the plugin that reads them."""

import msgspec
import pytest

from common.control.plan import Apply
from es_operator.analyze import analyze
from es_operator.api import v1, v1_snapshot
from es_operator.client.cluster import Client
from es_operator.cluster.calls import WriteKeystore
from es_operator.cluster.state import KeyOrigin
from es_operator.workload.observe import parse_exit_error
from tests.support.es.observations import KEYSTORE, asks_for, new, next_calls, replaced, running, spec_of, with_cluster
from tests.unit.es_operator.restore.test_controller import PLACE, FakeCaches

SCHEDULES = [{"name": "daily", "schedule": "@daily", "destination": PLACE}]
WITH_KEYS = msgspec.structs.replace(KEYSTORE, origins={"s3": KeyOrigin(version="1", client="s3-a1")})
OLD = [{"version": "6.8.23"}, {"version": "7.17.29"}, {"version": "2.19.6", "distribution": "opensearch"}]


def cluster(installed=(), keystore=KEYSTORE, version="7.17.29", **spec):
    observed = running(spec_of(snapshots=SCHEDULES, version=version, **spec), keystore=keystore, s3_secrets={"s3": "1"})
    return (
        with_cluster(observed, s3_plugin={f"c-es-all-{i}": has for i, has in enumerate(installed)})
        if installed
        else observed
    )


def keystore_calls(observed):
    return [call for call in next_calls(observed) if isinstance(call, WriteKeystore)]


def adds_keys(observed):
    return any(call.secrets for call in keystore_calls(observed))


def condition(observed):
    return next(c for c in analyze(observed).conditions if c.type == "SnapshotsSucceed")


@pytest.mark.parametrize("spec", OLD)
def test_a_new_cluster_starts_without_keys(spec):
    observed = new(spec_of(snapshots=SCHEDULES, **spec), keystore=None, s3_secrets={"s3": "1"})
    assert len(keystore_calls(observed)) == 1
    assert not adds_keys(observed)
    assert (condition(observed).reason, "installs it" in condition(observed).message) == ("PluginUnconfirmed", True)


@pytest.mark.parametrize("spec", OLD)
def test_keys_are_added_only_when_every_node_has_the_plugin(spec):
    assert adds_keys(cluster([True, True, True], **spec))
    assert not adds_keys(cluster([True, True], **spec))
    lacking = cluster([True, False, True], **spec)
    assert not adds_keys(lacking)
    assert (condition(lacking).status, condition(lacking).reason) == ("False", "PluginMissing")
    assert "c-es-all-1" in condition(lacking).message


def test_elasticsearch_8_needs_no_plugin_once_the_upgrade_is_done():
    assert adds_keys(cluster(version="8.19.0"))
    assert not adds_keys(asks_for(cluster([False] * 3), spec_of(snapshots=SCHEDULES, version="8.19.0")))


@pytest.mark.parametrize("installed", [[True] * 3, [True], []])
def test_a_cluster_whose_image_has_the_plugin_keeps_its_keys_and_schedules(installed):
    observed = cluster(installed, WITH_KEYS)
    assert keystore_calls(observed) == []
    assert "CronJob" in [
        step.action.object["kind"] for step in analyze(observed).steps if isinstance(step.action, Apply)
    ]


def test_keys_that_would_stop_a_node_are_removed():
    assert [call.remove_s3_keys for call in keystore_calls(cluster([False] * 3, WITH_KEYS))] == [True]


def test_keys_that_already_stop_every_node_are_removed():
    error = parse_exit_error(
        "java.lang.IllegalArgumentException: unknown secure setting [s3.client.s3-a1.access_key] please"
    )
    observed = cluster(keystore=WITH_KEYS)
    pods = tuple(msgspec.structs.replace(pod, ready=False, exit_error=error) for pod in observed.pods)
    assert [call.remove_s3_keys for call in keystore_calls(replaced(observed, pods=pods, cluster=None))] == [True]


async def test_a_snapshot_or_restore_does_not_add_the_keys_either():
    there = FakeCaches()
    there.add(v1.KIND, "c", spec_of(version="7.17.29"), clusterUUID="u")
    there.secret("c-es-keystore")
    there.secret("s3")
    snapshot = there.add(v1_snapshot.KIND, "one", {"clusterName": "c", "destination": PLACE})
    for key in (snapshot, there.restore(source={"destination": PLACE})):
        plan = await there.plan(key)
        assert plan.steps == ()
        assert "repository-s3" in plan.reasons[0].message


async def test_the_plugin_counts_as_a_plugin_or_as_a_module():
    class Answering(Client):
        async def request(self, *_, **__):
            s3 = [{"name": "repository-s3"}]
            other = [{"name": "reindex"}]
            nodes = [{"name": "a", "plugins": s3}, {"name": "b", "modules": s3}, {"name": "c", "modules": other}]
            return {"nodes": dict(enumerate(nodes))}

    assert await Answering(None).has_plugin("repository-s3") == {"a": True, "b": True, "c": False}
