"""The encryption keys of the Kibana of a restored cluster."""

import pytest

from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.resources.decode import decode
from es_operator.analyze import analyze
from es_operator.api import v1_restore, v1_snapshot
from es_operator.cluster.act import _act_on_security
from es_operator.companions.kibana import KEY_SETTINGS, SAVED_OBJECTS_KEY
from es_operator.companions.rules import key_steps
from tests.support.es.observations import spec_of
from tests.support.es.security import stage

OLD_KEY = b"k" * 32


@pytest.mark.parametrize(("source", "inherited"), [("old", {SAVED_OBJECTS_KEY}), ("without-kibana", set())])
async def test_kibana_can_decrypt_the_saved_objects_that_were_restored(source, inherited):
    async with stage(spec_of(kibana={}, restoreFrom={"clusterName": source})) as play:
        await play.put("old-es-kibana-keys", dict.fromkeys(KEY_SETTINGS, OLD_KEY))
        (step,) = key_steps(await play.see())
        await _act_on_security(step.action, play.key, play.resource, play.world, play.client)
        keys = (await play.secret("c-es-kibana-keys")).data
        assert keys.keys() == KEY_SETTINGS.keys()
        assert {setting for setting, key in keys.items() if key == OLD_KEY} == inherited


@pytest.mark.parametrize(
    ("restore_from", "restore"),
    [
        ({"snapshotName": "monday"}, None),
        (None, {"source": {"snapshotName": "monday"}}),
        (None, {"source": {"clusterName": "old"}}),
        (None, {"source": {"destination": {"bucket": "backups", "prefix": "ns/old/1"}}, "copyOf": "old"}),
    ],
)
async def test_key_comes_from_the_cluster_of_the_snapshot_however_that_is_selected(restore_from, restore):
    async with stage(spec_of(kibana={}, restoreFrom=restore_from)) as play:

        def add(kind, name, spec):
            metadata = {"name": name, "namespace": "ns", "uid": f"uid-{name}"}
            play.world.custom[kind.key].put(decode(kind, {"metadata": metadata, "spec": spec}))

        add(v1_snapshot.KIND, "monday", {"clusterName": "old"})
        if restore is not None:
            add(v1_restore.KIND, "creator", {"clusterName": "c", **restore})
            play.resource.metadata.annotations[CREATED_BY_RESTORE] = "uid-creator"
        await play.put("old-es-kibana-keys", dict.fromkeys(KEY_SETTINGS, OLD_KEY))
        (step,) = key_steps(await play.see())
        await _act_on_security(step.action, play.key, play.resource, play.world, play.client)
        keys = (await play.secret("c-es-kibana-keys")).data
        assert {setting for setting, key in keys.items() if key == OLD_KEY} == {SAVED_OBJECTS_KEY}


SOURCE = {"destination": {"bucket": "backups", "prefix": "ns/old/1"}}


@pytest.mark.parametrize(
    ("spec", "secret", "warns"),
    [
        ({"kibana": {}, "restoreFrom": SOURCE}, "old-es-kibana-keys", True),
        ({"kibana": {}, "restoreFrom": SOURCE | {"clusterName": "old"}}, "unrelated", True),
        ({"kibana": {}, "restoreFrom": SOURCE | {"clusterName": "old"}}, "old-es-kibana-keys", False),
        ({"kibana": {}, "restoreFrom": SOURCE}, "c-es-kibana-keys", False),
        ({"kibana": {"config": {SAVED_OBJECTS_KEY: "${KEY}"}}, "restoreFrom": SOURCE}, "unrelated", False),
        ({"kibana": {}}, "unrelated", False),
        ({"restoreFrom": SOURCE}, "unrelated", False),
    ],
)
async def test_restored_cluster_warns_if_kibana_gets_a_new_key(spec, secret, warns):
    async with stage(spec_of(**spec)) as play:
        await play.put(secret, dict.fromkeys(KEY_SETTINGS, OLD_KEY))
        plan = analyze(await play.see())
    assert plan.steps
    warnings = [event for event in plan.events if event.reason == "KibanaKeyMissing"]
    assert [(event.level, "c-es-kibana-keys" in event.note) for event in warnings] == [("Warning", True)] * warns
