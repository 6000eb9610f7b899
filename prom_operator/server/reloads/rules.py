"""Keep the pods running whose last reload failed. They use an earlier configuration, and might not start again."""

from __future__ import annotations

from prom_operator.server.observation import Workload
from prom_operator.server.reloads.observation import FAILED_OUTCOMES, RELOADED, Outcome


def reload_obstacle(observed: Workload, stateful_set: str) -> str:
    """Return what a step needs before it may restart the pods of a StatefulSet, as a noun phrase, or an empty string.

    Until a pod is checked, as under `plan` or after a restart of the operator, the status decides.
    """
    outcomes = {reload.name: reload.outcome for reload in observed.reloads or ()}
    reported = any((c.type, c.status) == (RELOADED, "False") for c in observed.reported)
    for pod in observed.pods:
        outcome = outcomes.get(pod.name, Outcome.PENDING)
        has_failed = outcome in FAILED_OUTCOMES or (outcome is Outcome.PENDING and reported)
        if has_failed and pod.ready and pod.stateful_set == stateful_set:
            return (
                f"a configuration that {pod.name} can load (see {RELOADED}; if only a restart helps, delete that pod)"
            )
    return ""
