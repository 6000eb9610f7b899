"""Rules for an Alertmanager with a valid spec: apply its files and its StatefulSet."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from msgspec.structs import replace

from common.sdk import STATEFUL_SET, Apply, Condition, Delete, Manifest, Plan, Refused, SpecFinding, Step
from common.sdk.engine import Outcome
from common.sdk.workload import NOT_READ
from prom_operator.alertmanager.files import (
    AlertmanagerFiles,
    build_files,
    file_secrets,
    web_secrets,
)
from prom_operator.alertmanager.observation import Observation
from prom_operator.alertmanager.pod import stateful_set
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.diagnosis.routes.notifications import NOTIFICATIONS_FAIL
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.operations.admission import CONFIGURATION_WAITS
from prom_operator.server.rollout.corrections import uncorrected_spec
from prom_operator.server.rollout.rules import has_desired_template, has_desired_volume
from prom_operator.server.rules import apply_unsharded
from prom_operator.server.status import config_complete, config_warnings, selection_counts, update_bindings
from prom_operator.server.workload.web import probe_files

CONFIGURED = "Configured"


def refuse_missing_config(observed: Observation) -> None:
    """Raise Refused if the user's configuration existed and has been deleted.

    prometheus-operator falls back to a configuration without receivers, which silently drops notifications.
    """
    if _was_configured(observed) and not _has_config(observed):
        message = f"{_config_location(observed)} is missing; recreate it. The previous configuration stays in effect."
        raise Refused("SecretMissing", message)


def configured_condition(observed: Observation) -> Condition:
    """Return the Configured condition. A new Alertmanager may start before its configuration Secret exists."""
    if location := _unread_config(observed):
        message = f"{location} was not checked; add it to the files"
        return Condition(
            CONFIGURED, "Unknown", "NotObserved", message, (SpecFinding("NotObserved", message, error=False),)
        )
    if _has_config(observed):
        return Condition(CONFIGURED, "True", "AsWritten", "The provided configuration is in use")
    message = f"{_config_location(observed)} not found; alerts are received, but no notifications are sent"
    return Condition(CONFIGURED, "False", "SecretMissing", message)


def report_unapplied_config(observed: Observation, outcome: Outcome) -> Plan | None:
    """Report Configured for a reconcile that writes no configuration."""
    waits = any(reason.code == CONFIGURATION_WAITS for reason in outcome.work.reasons)
    if not (outcome.is_halted or waits) or not any(c.type == CONFIGURED for c in observed.reported):
        return None
    if _was_configured(observed):
        message = "The configuration that was last applied stays in effect; see Reconciled"
        condition = Condition(CONFIGURED, "True", "PreviousKept", message)
    elif _has_config(observed) or observed.unread:
        condition = Condition(CONFIGURED, "False", "NotApplied", "No base configuration is in use yet; see Reconciled")
    else:
        condition = configured_condition(observed)
    return Plan(conditions=(condition,))


def _unread_config(observed: Observation) -> str:
    """Return the object with the base configuration, if a plan does not have it."""
    configured = observed.spec.alertmanager_configuration
    if configured is not None and observed.base is None:
        return f"AlertmanagerConfig {observed.meta.namespace}/{configured.name}"
    return _config_location(observed) if observed.user_config == NOT_READ else ""


def _was_configured(observed: Observation) -> bool:
    return any((c.type, c.status) == (CONFIGURED, "True") for c in observed.reported)


def _has_config(observed: Observation) -> bool:
    return observed.spec.alertmanager_configuration is not None or bool(observed.user_config)


def _config_location(observed: Observation) -> str:
    return f"Secret {observed.meta.namespace}/{observed.configuration.name} with key {observed.configuration.key}"


def apply(observed: Observation) -> Plan:
    """Return the plan that applies every object, or raise Refused. Unchanged objects are not written."""
    refuse_missing_config(observed)
    rendered = build_files(observed)
    conditions = (
        Condition("Reconciled", "True", "Applied", f"Merged {rendered.merged} AlertmanagerConfigs"),
        config_complete(rendered.skipped, "AlertmanagerConfig", rendered.findings),
        *config_warnings(rendered.findings),
        configured_condition(observed),
    )
    counts = selection_counts([V1ALPHA1], (item.ref for item in observed.am_configs), rendered.skipped)
    plan = apply_unsharded(
        observed,
        stateful_set(observed, rendered),
        partial(_uncorrected_stateful_sets, observed, rendered),
        Plan(tuple(_update_bindings(observed, rendered)), conditions=conditions, metrics=counts),
        files=list(file_secrets(observed, rendered)),
        web_files=list(web_secrets(observed, rendered, probe_files(observed.spec, rendered.web_config.scheme))),
        other_inputs=[*web_secrets(observed, rendered, {}), *_copied_secret_revision(observed)],
        digest=rendered.digest,
        service="alertmanager_service",
    )
    if (error := rendered.templates.error) is not None and _replaces_pods(observed, plan):
        raise Refused(error.code, f"{error.message}. The pods are not replaced, because they would not start")
    return plan


def _update_bindings(observed: Observation, rendered: AlertmanagerFiles) -> Iterator[Step]:
    """A problem of a spec is reported first, and ends with its edit. Failing notifications end only with a poll."""
    edited = {ref: None for ref, state in observed.bindings.items() if state.reason != NOTIFICATIONS_FAIL}
    proven = {ref: problems[0] for ref, problems in rendered.ineffective.items()}
    effects = {**edited, **observed.effects, **proven}
    return update_bindings(replace(observed, effects=effects), observed.bindings, rendered.skipped)


def _replaces_pods(observed: Observation, plan: Plan) -> bool:
    for step in plan.steps:
        match step.action:
            case Delete(kind=STATEFUL_SET.kind):
                return True
            case Apply(object={"kind": STATEFUL_SET.kind} as manifest):
                same_volume = all(has_desired_volume(observed, shard) for shard in observed.shards)
                return not (same_volume and has_desired_template(observed, [dict(manifest)]))
    return False


def _uncorrected_stateful_sets(observed: Observation, rendered: AlertmanagerFiles) -> list[Manifest]:
    spec = uncorrected_spec(replace(observed.spec, host_network=False))
    return [stateful_set(replace(observed, spec=spec), rendered, corrected=False)]


def _copied_secret_revision(observed: Observation) -> Iterator[str]:
    """Yield the revision of the user's Secret if prometheus-operator copied notification templates from it.

    Adopted pods mount only the copy, so they must be replaced when the Secret changes.
    """
    name = ALERTMANAGER.config_secret(observed.name)
    if any(item.name == name and item.keys - {GENERATED_KEY} for item in observed.owned):
        yield observed.mounted
