"""Collects what `triad plan` predicts for the edits of a scenario."""

from __future__ import annotations

from common.cli.features.forecast import Edit
from common.cli.preview.dry_run import Outcome
from common.cli.preview.effects import predict, prepared_operator
from common.cli.preview.worlds import Overlay, load_worlds
from common.control.key import Key
from common.control.plan import Refused
from common.engine.forecast.result import Forecast
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.resource import POD, PVC, resource_of
from common.testing.conformance.adapter import ConformanceAdapter
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.documents import name_of
from common.testing.kubernetes.transport import ACCESS, connect


def key_of(manifest: JsonDict) -> Key:
    """Return the key of a custom resource."""
    resource = resource_of(manifest)
    return Key(f"{resource.kind}.{resource.group}", NAMESPACE, name_of(manifest))


class Forecasts:
    """An effect counts as predicted if the forecast of any edit has it, or admits that it is incomplete."""

    def __init__(self, adapter: ConformanceAdapter) -> None:
        self._adapter = adapter
        self._forecasts: list[Forecast] = []
        self._known: set[str] = set()

    @property
    def last(self) -> Forecast:
        """The forecast of the latest edit."""
        return self._forecasts[-1]

    def clear(self) -> None:
        """Forget the edits that have been carried out."""
        self._forecasts.clear()
        self._note_objects()

    def _note_objects(self) -> None:
        self._known = {name_of(found) for kind in (POD, PVC) for found in self._adapter.api.all(kind)}

    def add(self, before: JsonDict | None, after: JsonDict) -> None:
        """Predict the effects of an edit that is about to be applied."""
        kubernetes = self._adapter.kubernetes
        if before == after:
            return
        try:
            forecast = kubernetes.loop.run_until_complete(self._predict(before, after))
        except Refused as refused:
            kubernetes.log(f"triad plan rejects the edit: {refused}")
            return
        self._forecasts.append(forecast)
        self._note_objects()
        effects = {
            "restarts": [restart.pod for restart in forecast.restarts],
            "resizes": [resize.pod for resize in forecast.resizes],
            "removes": forecast.removed,
            "deletes": [loss.name for loss in forecast.data_loss],
            "does not know": forecast.unknown,
        }
        summary = "; ".join(f"{verb} {', '.join(names)}" for verb, names in effects.items() if names)
        kubernetes.log(f"triad plan: {summary or 'nothing destructive'}")

    def covers(self, *names: str) -> bool:
        """Whether the deletion of one of these was predicted, or the first did not exist at the last forecast."""
        for forecast in self._forecasts:
            replaces_data = any(loss.kind not in (POD.kind, PVC.kind) for loss in forecast.data_loss)
            restarted = (restart.pod for restart in forecast.restarts)
            named = {*restarted, *forecast.removed, *(loss.name for loss in forecast.data_loss)}
            named.update(resize.pod for resize in forecast.resizes if self._refuses_resize(resize.pod))
            if forecast.unknown or replaces_data or named.intersection(names):
                return True
        return names[0] not in self._known

    def _refuses_resize(self, pod: str) -> bool:
        return pod in self._adapter.kubernetes.kubelet.resize_refusals or bool(self._adapter.api.resize_policies)

    async def _predict(self, before: JsonDict | None, after: JsonDict) -> Forecast:
        application = self._adapter.application
        api = self._adapter.api
        outcome = Outcome(resource_of(after), NAMESPACE, name_of(after), before, after)
        client = connect(Client(ACCESS), api, "user")
        overlay = connect(Overlay(ACCESS, [outcome]), api, "user")
        worlds = await load_worlds(application.operator(), client, overlay, [NAMESPACE])
        key = key_of(after)
        if key.kind not in worlds.after.custom:  # an input of the cluster, such as a Secret
            if self._adapter.user.cluster is None:
                return Forecast()
            key = key_of(self._adapter.user.manifest)
        operator = await prepared_operator(application, worlds.after, [key])
        return await predict(application, Edit(operator, key, worlds.before, worlds.after), client)
