"""Rules are validated off the event loop, once for each revision."""

import asyncio
import threading

import pytest

from common.control.key import Key
from common.control.reconcile.planner import compute_plan
from prom_operator.api.v1 import KIND
from prom_operator.config.rule_files import generate
from tests.support.prom.observations import Cluster, applied, prometheus, resource, rules

ALERT = {"alert": "A", "expr": "up == 0"}
TIMEOUT_SECONDS = 60  # reached only if the event loop is blocked


@pytest.fixture
def on_render(monkeypatch):
    """Register a function that is called before a PrometheusRule is really validated."""

    def register(hook):
        render = generate._render
        monkeypatch.setattr(generate, "_render", lambda selected, *reader: (hook(), render(selected, *reader))[1])

    return register


@pytest.mark.parametrize(("kind", "spec"), [("Prometheus", {}), ("ThanosRuler", {"queryEndpoints": ["q:9090"]})])
def test_each_revision_is_validated_once_in_a_worker(kind, spec, on_render):
    threads = []
    on_render(lambda: threads.append(threading.current_thread()))
    cluster = Cluster(resource(kind, "p", {"ruleSelector": {}, **spec}), rules("a", ALERT), rules("b", ALERT))
    cluster.plan(kind=kind)
    cluster.put(rules("b", {**ALERT, "alert": "Edited"}))
    assert "alert: Edited" in str(applied(cluster.plan(kind=kind)))
    assert len(threads) == 3
    assert threading.main_thread() not in threads


def test_other_servers_are_planned_during_a_validation(on_render):
    other_is_planned = threading.Event()
    released = []
    on_render(lambda: released.append(other_is_planned.wait(TIMEOUT_SECONDS)))
    cluster = Cluster(prometheus("busy", ruleSelector={}), prometheus("other"), rules("a", ALERT))

    async def plan(name):
        key = Key(KIND.key, "default", name)
        await compute_plan(cluster.operator, key, cluster.world.resource(key), cluster.world)
        other_is_planned.set()

    async def both():
        await asyncio.gather(plan("busy"), plan("other"))

    asyncio.run(both())
    assert released == [True]
