"""`triad plan` says the same about a pause in every application."""

import pytest

from common.engine.forecast.pause import EDIT_WAITS, PAUSE_NOTE
from common.testing.conformance.scenario import open_scenario
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
def test_a_pause_is_a_note_and_an_edit_during_it_is_blocked(adapter):
    with open_scenario(adapter) as scenario:
        user = scenario.user
        user.submit()
        scenario.settle()
        user.set("paused", True)
        pausing = scenario.forecasts.last
        assert (pausing.blocked, PAUSE_NOTE in pausing.messages) == (None, True)

        scenario.hold()
        user.set("size", user.get("size") + 1)
        edit = scenario.forecasts.last
        assert (edit.added, edit.blocked.message.startswith(EDIT_WAITS)) == ((), True)
