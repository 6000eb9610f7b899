"""The encryption keys of the Kibana of a restored cluster."""

import pytest

from es_operator.act.cluster import _act_on_security
from es_operator.objects.kibana import KEY_SETTINGS, SAVED_OBJECTS_KEY
from es_operator.rules.companions import key_steps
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
