"""Rules for a ThanosRuler: validate the spec, then apply its files and its StatefulSet."""

from __future__ import annotations

from common.control.plan import Condition, Plan, Refused, apply_all
from prom_operator.config.syntax import duration_ms
from prom_operator.config.version import Version
from prom_operator.controllers.thanos_ruler import names
from prom_operator.controllers.thanos_ruler.objects import manifests
from prom_operator.controllers.thanos_ruler.objects.files import build_files
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.objects import manifests as service
from prom_operator.server.rules.adoption import drop_stale_keys, plan_adoption, replace_adopted
from prom_operator.server.rules.files import delete_unused, refresh_pods
from prom_operator.server.rules.status import available_condition, config_complete, update_bindings
from prom_operator.server.rules.storage import refuse_shrinking
from prom_operator.server.rules.validation import refuse_name

REMOTE_WRITE_SINCE = Version(0, 24, 0)
WEB_CONFIG_SINCE = Version(0, 21, 0)


def refuse_invalid(observed: Observation) -> None:
    """Raises Refused for the first thing that is wrong."""
    refuse_name(observed, names.stateful_set(observed.name))
    for check in (_check_version, _check_query_endpoints, _check_durations, refuse_shrinking):
        check(observed)


def _check_version(observed: Observation) -> None:
    if observed.version is None:
        raise Refused("InvalidSpec", f"spec.version: {observed.spec.version!r} is not a version such as v0.39.2")
    for desired, field, least in (
        (observed.spec.remote_write, "remoteWrite", REMOTE_WRITE_SINCE),
        (observed.spec.web, "web", WEB_CONFIG_SINCE),
    ):
        if desired and observed.version < least:
            raise Refused("UnsupportedVersion", f"spec.version: {observed.version} knows no {field}; ask for {least}")


def _check_query_endpoints(observed: Observation) -> None:
    """It has no data of its own: a ruler without anybody to ask does not start."""
    if observed.spec.query_config is None and not observed.spec.query_endpoints:
        raise Refused("InvalidSpec", "spec: set queryConfig or queryEndpoints, so that it can ask somebody")


def _check_durations(observed: Observation) -> None:
    spec = observed.spec
    for path, text in (
        ("evaluationInterval", spec.evaluation_interval),
        ("retention", spec.retention),
        ("resendDelay", spec.resend_delay),
        ("ruleOutageTolerance", spec.rule_outage_tolerance),
        ("ruleQueryOffset", spec.rule_query_offset),
        ("ruleGracePeriod", spec.rule_grace_period),
    ):
        if text and duration_ms(text) is None:
            raise Refused("InvalidSpec", f"spec.{path}: {text!r} is not a duration such as 30s")


def apply(observed: Observation) -> Plan:
    """Apply every object; where nothing differs nothing is written."""
    rendered = build_files(observed)
    files, web_files = list(manifests.files(observed, rendered)), list(manifests.web_files(observed, rendered))
    rulers = manifests.stateful_set(observed, rendered)
    adoption = plan_adoption(observed, [rulers], files, web_files)
    if (plan := replace_adopted(observed, adoption)) is not None:
        return plan
    if not adoption.kept:
        files += web_files
    servers = [*manifests.governing_service(observed), *([] if adoption.kept else [rulers])]
    mounted = {(f["kind"], f["metadata"]["name"]) for f in files}
    refresh, requeue_after = refresh_pods(observed, rendered.digest)
    why = "as the resource says" if observed.shards else "create the rulers"
    return Plan(
        steps=(
            *apply_all(files, "write the rules" if observed.shards else "create the rulers"),
            *apply_all(servers, why),
            *adoption.steps,
            *drop_stale_keys(observed, files),
            *delete_unused(observed, mounted, [rulers]),
            *refresh,
            *update_bindings(observed.told, rendered.skipped, (rules.ref for rules in observed.rule_sets)),
        ),
        conditions=(
            available_condition(observed),
            Condition("Reconciled", "True", "Applied", f"{sum(map(len, rendered.rules))} rule files"),
            config_complete(rendered.skipped, "rule"),
        ),
        reasons=adoption.reasons,
        requeue_after=service.requeue_for_ownership(observed, requeue_after),
    )
