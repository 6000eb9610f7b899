"""Forecasts an edit of a simulated cluster, and compares the forecast with what the operator then does."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import groupby

from common.cli.features.forecast import Edit
from common.control.operator import World
from common.engine.forecast.result import Forecast
from common.kube.resource import POD, PVC, SECRET, Resource
from es_operator.cli.forecast import forecast
from tests.support.simulation.es.world import EsWorld


def read(world: EsWorld, access: str = "admin") -> World:
    """Return the current objects as a user sees them who has the role admin or view, or whose port-forwards fail."""
    caches = world.new_operator().world
    if access == "view":
        caches.stores[SECRET] = type(caches.store(SECRET))()
        caches.store(SECRET).unknown = caches.offline = True
        caches.secrets = None
    if access == "no-port-forward":
        caches.route = lambda namespace, pod, port: (f"unrouted-{pod}", port)
    return caches


async def forecast_since(before: World, world: EsWorld, access: str = "admin") -> Forecast:
    """Forecast the edits that were made since `before` was read, and check that this writes nothing."""
    writes = world.gate.writes
    after = read(world, access)
    predicted = await forecast(Edit(world.definition.operator, world.definition.key, before, after))
    assert world.gate.writes == writes
    return predicted


@dataclass
class Recorder:
    """Follows the watch events of pods and PVCs from now on."""

    world: EsWorld

    def __post_init__(self) -> None:
        api = self.world.api
        self._cursors = {kind: len(api.events.get(kind, ())) for kind in (POD, PVC)}
        self._known = {kind: dict(api.of(kind)) for kind in (POD, PVC)}

    def deleted(self, kind: Resource) -> list[str]:
        """Return the names of the deleted objects, in the order in which their deletion began."""
        known = dict(self._known[kind])
        names = []
        for name, state, _ in self.world.api.events.get(kind, ())[self._cursors[kind] :]:
            was_live = known.get(name) is not None and not known[name].metadata.deletion_timestamp
            if was_live and (state is None or state.metadata.deletion_timestamp):
                names.append(name)
            known[name] = state
        return names

    def check(self, predicted: Forecast) -> None:
        """Require exactly the predicted effects, with the restarts in their waves and the removals in order."""
        pods = self.world.api.of(POD)
        deleted = self.deleted(POD)
        restarted = [name for name in deleted if name in pods]
        waves = [sorted(r.pod for r in wave) for _, wave in groupby(predicted.restarts, lambda r: r.wave)]
        queue = iter(restarted)
        actual = [sorted(name for _, name in zip(wave, queue, strict=False)) for wave in waves]
        assert (actual, list(queue)) == (waves, []), f"restarted {restarted}, predicted {waves}"
        removed = [name for name in deleted if name not in pods]
        assert sorted(removed) == sorted(predicted.removed), f"removed {removed}, predicted {predicted.removed}"
        assert sorted({*pods, *deleted} - self._known[POD].keys()) == sorted(predicted.added)
        lost = sorted(self.deleted(PVC))
        assert lost == sorted(loss.name for loss in predicted.data_loss), (
            f"deleted {lost}, predicted {predicted.data_loss}"
        )
        assert not predicted.unknown
