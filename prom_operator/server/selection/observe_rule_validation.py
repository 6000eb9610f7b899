"""Validate changed PrometheusRules in worker threads, so that large ones do not stall the event loop.

The results are cached with each revision of a PrometheusRule, where the analysis finds them.
"""

from __future__ import annotations

import asyncio
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from common.sdk import CustomResource, Key, World
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.rule_files.generate import SelectedRule, pending_rules, rule_files
from prom_operator.server.observe import Observe

SLICE_SECONDS = 0.05  # a worker then turns to the next server that waits
_WORKERS = ThreadPoolExecutor(2, "rule-validation")
"""Two, so that one huge PrometheusRule does not block the others. asyncio's own pool must stay free for DNS lookups."""


def validating_rules(observe: Observe, *, thanos: bool = False) -> Observe:
    """Wrap the observe function of a kind of server that selects PrometheusRules."""

    async def observe_and_validate(key: Key, resource: CustomResource, world: World) -> Any:
        observed: Any = await observe(key, resource, world)
        if not observed.rule_sets or observed.version is None:
            return observed
        began = time.monotonic()
        context = observed.rules_context if thanos else observed.context
        pending = deque(pending_rules(observed.rule_sets, context, thanos=thanos))
        if not pending:
            return observed
        while pending:
            await asyncio.get_running_loop().run_in_executor(_WORKERS, _validate, pending, context, thanos)
        # After a long validation, the pods and StatefulSets may have changed.
        return observed if time.monotonic() - began < SLICE_SECONDS else await observe(key, resource, world)

    return observe_and_validate


def _validate(pending: deque[SelectedRule], context: PrometheusContext, thanos: bool) -> None:
    deadline = time.monotonic() + SLICE_SECONDS
    while pending and time.monotonic() < deadline:
        rule_files([pending.popleft()], context, [], thanos=thanos)
