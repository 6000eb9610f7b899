"""The forecast for a takeover that has stopped."""

import pytest

from common.engine.forecast.templates import Templates
from es_operator.cli.forecast import predict
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.takeover import with_stop
from es_operator.cli.forecast.templates import desired_templates
from es_operator.takeover.observation import Source
from tests.support.es.observations import asks_for, health, node_set, replaced, with_cluster
from tests.support.es.takeovers import NODES, down, reporting, takeover_spec, taking_over

BROKEN = NODES[1]


def forecast(observed, spec):
    templates = desired_templates(observed)
    edited = asks_for(observed, spec)
    start = Start(observed=replaced(edited, source=Source()), templates=Templates(desired=templates, live=templates))
    return with_stop(edited, predict(start))


@pytest.mark.parametrize(
    "observed",
    [
        reporting(taking_over(BROKEN), BROKEN, plugins=frozenset()),
        down(taking_over(BROKEN), BROKEN, failure_reason="CrashLoopBackOff"),
        with_cluster(taking_over(BROKEN), health=health("red")),
    ],
)
def test_it_is_blocked_unless_the_edit_restarts_the_broken_node(observed):
    assert forecast(observed, takeover_spec()).blocked.code == "TakeoverStopped"
    corrected = forecast(observed, takeover_spec(node_set(javaOptions="-Dfixed")))
    assert corrected.blocked is None
    assert corrected.restarts[0].pod == BROKEN
