"""Find the AlertmanagerConfigs whose notifications keep failing. The operator has the counters, but not the log."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

from common.sdk import World
from common.sdk.control import Diagnosis
from common.sdk.kube import parse_samples
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.diagnosis.routes.configuration import STATUS_PATH, Configuration, loaded_text, read_configuration
from prom_operator.diagnosis.routes.failure_history import History, Series, advance
from prom_operator.diagnosis.routes.notifications import FAILED_REQUESTS, REQUESTS, Counter, failing_now
from prom_operator.server.observation import Workload
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Unreachable

MAX_SAMPLES = 20_000


class NotificationEffects:
    """Polls one pod. The peers repeat a notification that failed, so each of them sees a lasting failure."""

    def __init__(self) -> None:
        self._address = ""
        self._histories: dict[Series, History] = {}
        self._loaded: tuple[str, Configuration] | None = None

    async def poll(
        self, observed: Workload, shards: Sequence[PodApi], world: World
    ) -> dict[ResourceRef, Diagnosis | None]:
        """Blame a receiver only if the counters name it, or no other has that type of integration."""
        (pod,) = shards
        samples = parse_samples(await pod.read("/metrics"), (REQUESTS, FAILED_REQUESTS), MAX_SAMPLES)
        counters = (Counter(sample.name, sample.labels, sample.value) for sample in samples)
        self._histories = advance(self._histories if pod.address == self._address else {}, counters)
        self._address = pod.address
        verdicts: dict[ResourceRef, Diagnosis | None] = dict.fromkeys(item.ref for item in observed.selected)
        suspects = {series: history for series, history in self._histories.items() if history.is_failing is not False}
        if not suspects:
            return verdicts
        config = await self._configuration(observed, pod)
        for series in sorted(suspects, key=lambda series: bool(suspects[series].is_failing)):
            receivers = [series.receiver] if series.receiver else config.users_of(series.integration)
            if len(receivers) != 1 or (ref := _owner(receivers[0])) not in (item.ref for item in observed.selected):
                continue
            if suspects[series].is_failing:
                (stateful_set,) = observed.stateful_sets
                verdicts[ref] = failing_now(receivers[0], series.integration, observed.meta.namespace, stateful_set)
            else:
                verdicts.pop(ref, None)
        return verdicts

    async def _configuration(self, observed: Workload, pod: PodApi) -> Configuration:
        text = loaded_text(await pod.read(STATUS_PATH))
        if self._loaded is None or self._loaded[0] != text:
            context = AlertmanagerContext(namespace=observed.meta.namespace, version=observed.valid_version)
            try:
                self._loaded = text, await asyncio.to_thread(read_configuration, text, context)
            except ConfigError as error:
                raise Unreachable(error.message) from None
        return self._loaded[1]


def _owner(receiver: str) -> ResourceRef:
    """Return the AlertmanagerConfig that the name of a generated receiver starts with."""
    namespace, _, rest = receiver.partition("/")
    return ResourceRef("AlertmanagerConfig", namespace, rest.partition("/")[0])
