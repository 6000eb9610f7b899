"""Predicts a takeover that has not started or has stopped, and what its commit changes."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Plan, format_names
from common.sdk.forecast import Forecast, Restart
from es_operator.cluster.observation import Observation
from es_operator.rollout.predicates import restart_rank
from es_operator.takeover.verdict import TAKING_OVER, takeover_verdict


def predict_takeover(observed: Observation, plan: Plan) -> Forecast:
    """Return the effects for a source that still has its StatefulSets. `plan` is the operator's first reconcile."""
    if observed.environment.offline:
        return Forecast(unknown=("Whether the spec matches the source: its objects and nodes cannot be read.",))
    pods = sorted(observed.pods, key=lambda pod: restart_rank(observed, pod))
    sets = format_names([found.workload.name for found in observed.source.stateful_sets])
    messages = [f"StatefulSet {sets} is recreated around its running pods. Each node restarts on its own volume."]
    if sum(node.electable for node in (observed.cluster.nodes if observed.cluster else ())) == 1:
        messages.append("The cluster is unavailable while its only master restarts.")
    copies = observed.cluster.copies or () if observed.cluster else ()
    if alone := sorted({c.index for c in copies if observed.cluster and len(observed.cluster.copies_of(c)) == 1}):
        messages.append(f"Indices without a replica are unavailable while their node restarts: {format_names(alone)}.")
    return Forecast(
        restarts=tuple(Restart(pod.name, "takeover", wave) for wave, pod in enumerate(pods, start=1)),
        messages=(*messages, *commit_messages(observed)),
        blocked=next((reason for reason in plan.reasons if reason.code != TAKING_OVER), None),
    )


def with_stop(observed: Observation, effects: Forecast) -> Forecast:
    """Correct the forecast of a takeover that has stopped, because the model treats it as committed."""
    verdict = takeover_verdict(observed)
    if verdict is None or not verdict.stopped:
        return effects
    corrected = [restart.pod for restart in effects.restarts if restart.pod in verdict.suspects]
    if not corrected:
        return replace(effects, blocked=verdict.reason)
    restarts = sorted(effects.restarts, key=lambda restart: restart.pod not in corrected)
    is_symptom = effects.blocked is not None and effects.blocked.code in ("Red", "NodesMissing")
    return replace(
        effects,
        restarts=tuple(replace(restart, wave=wave) for wave, restart in enumerate(restarts, start=1)),
        messages=(*effects.messages, f"The takeover continues only if this edit fixes {format_names(corrected)}."),
        blocked=None if is_symptom else effects.blocked,
    )


def commit_messages(observed: Observation) -> Iterator[str]:
    """Yield what the commit does, or that it is still to come."""
    requested = observed.hub.takeover
    source = observed.source
    if requested is None or not observed.taking_over:
        return
    if not requested.commit:
        yield "You can go back to the source until you set spec.takeover.commit."
        return
    yield "spec.takeover.commit is set: once every node is back as it was, you cannot go back to the source."
    if source.services:
        yield f"The operator becomes the owner of Service {format_names(list(source.services))}."
    if source.budgets:
        yield f"The operator's PodDisruptionBudget replaces {format_names(list(source.budgets))}."
    if requested.transport_secret and not observed.tls.config.transport:
        yield "The nodes get transport certificates from a new CA, without a restart. Remote clusters have to trust it."
