"""Rules for a ThanosRuler: validate the spec, then apply its files and its StatefulSet."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.control.plan import Condition, Plan, Refused
from common.workload.version import Version
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.controllers.thanos_ruler.objects import manifests
from prom_operator.controllers.thanos_ruler.objects.files import RulerFiles, build_files
from prom_operator.controllers.thanos_ruler.objects.pod import CONTAINER, local_probe
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.names import RULER
from prom_operator.server.objects.manifests import Manifest, governing_service, web_secret
from prom_operator.server.objects.pod import is_distroless
from prom_operator.server.objects.thanos import without_options
from prom_operator.server.objects.web import requires_client_certificate
from prom_operator.server.rules.adoption import replace_adopted
from prom_operator.server.rules.apply import apply_objects
from prom_operator.server.rules.corrections import (
    defer_corrections,
    plan_adoption_across_upgrade,
    uncorrected_spec,
    with_deferral,
)
from prom_operator.server.rules.pod_validation import (
    refuse_durations,
    refuse_port_name,
    refuse_route_prefix,
    refuse_url,
)
from prom_operator.server.rules.selection_counts import selection_counts
from prom_operator.server.rules.status import available_condition, config_complete, update_bindings
from prom_operator.server.rules.storage import refuse_shrinking
from prom_operator.server.rules.validation import refuse_name

REMOTE_WRITE_SINCE = Version(0, 24, 0)
WEB_CONFIG_SINCE = Version(0, 21, 0)


def refuse_invalid(observed: Observation) -> None:
    """Raise Refused for the first problem in the spec."""
    refuse_name(observed, RULER.stateful_set(observed.name))
    for check in (_check_version, _check_query_endpoints, _check_durations, _check_web, refuse_shrinking):
        check(observed)


def _check_version(observed: Observation) -> None:
    if observed.version is None:
        raise Refused("InvalidSpec", f"spec.version: {observed.spec.version!r} is not a version such as v0.39.2")
    for desired, field, least in (
        (observed.spec.remote_write, "remoteWrite", REMOTE_WRITE_SINCE),
        (observed.spec.web, "web", WEB_CONFIG_SINCE),
    ):
        if desired and observed.version < least:
            message = f"spec.version: {field} requires {least} or later, not {observed.version}"
            raise Refused("UnsupportedVersion", message)


def _check_query_endpoints(observed: Observation) -> None:
    """Require a query endpoint. A ruler has no data of its own and does not start without one."""
    if observed.spec.query_config is None and not observed.spec.query_endpoints:
        raise Refused("InvalidSpec", "spec: queryConfig or queryEndpoints is required")


def _check_durations(observed: Observation) -> None:
    spec = observed.spec
    refuse_durations(
        {
            "evaluationInterval": spec.evaluation_interval,
            "retention": spec.retention,
            "resendDelay": spec.resend_delay,
            "ruleOutageTolerance": spec.rule_outage_tolerance,
            "ruleQueryOffset": spec.rule_query_offset,
            "ruleGracePeriod": spec.rule_grace_period,
        }
    )


def _check_web(observed: Observation) -> None:
    refuse_port_name(observed, ("grpc",))
    refuse_route_prefix(observed)
    refuse_url("alertQueryUrl", observed.spec.alert_query_url)


def apply(observed: Observation) -> Plan:
    """Return the plan that applies every object. Unchanged objects are not written."""
    rendered = build_files(observed)
    files = list(manifests.files(observed, rendered))
    web_files = [web_secret(observed, rendered.web_config)] if rendered.web_config.content else []
    rulers = manifests.stateful_set(observed, rendered)
    uncorrected = partial(_uncorrected_stateful_sets, observed, rendered)
    deferred = defer_corrections(observed, [rulers], uncorrected)
    (rulers,) = deferred or [rulers]
    adoption = plan_adoption_across_upgrade(observed, [rulers], uncorrected, files, web_files)
    if (plan := replace_adopted(observed, adoption)) is not None:
        return plan
    if not adoption.kept:
        files += web_files
    servers = [*governing_service(observed, "ruler_service"), *([] if adoption.kept else [rulers])]
    plan = apply_objects(
        observed, adoption, files=files, digest=rendered.digest, servers=servers, stateful_sets=[rulers]
    )
    bindings = update_bindings(
        observed.bindings, rendered.skipped, (rules.ref for rules in observed.rule_sets), observed.selected
    )
    reconciled = Condition("Reconciled", "True", "Applied", f"{sum(map(len, rendered.rules))} rule files")
    conditions = (available_condition(observed), reconciled, config_complete(rendered.skipped, "rule"))
    counts = selection_counts([PROMETHEUS_RULE_KIND], (rules.ref for rules in observed.rule_sets), rendered.skipped)
    return replace(plan, steps=(*plan.steps, *bindings), conditions=with_deferral(conditions, deferred), metrics=counts)


def _uncorrected_stateful_sets(observed: Observation, rendered: RulerFiles) -> list[Manifest]:
    tls, features = without_options(observed.spec.grpc_server_tls_config), ",".join(observed.spec.enable_features)
    spec = replace(observed.spec, grpc_server_tls_config=tls, enable_features=(features,))
    if any(item.sigv4 and item.sigv4.use_fips_sts_endpoint is not None for item in spec.remote_write):
        # The template has a digest of the remote write file.
        endpoints = (
            replace(w, sigv4=w.sigv4 and replace(w.sigv4, use_fips_sts_endpoint=None)) for w in spec.remote_write
        )
        rendered = build_files(replace(observed, spec=replace(observed.spec, remote_write=tuple(endpoints))))
    if spec.listen_local and not is_distroless(spec, CONTAINER) and not requires_client_certificate(spec.web):
        probe = {"name": CONTAINER, "readinessProbe": local_probe(rendered.web_config.scheme)}
        spec = replace(spec, containers=[probe, *spec.containers])
    return [manifests.stateful_set(replace(observed, spec=uncorrected_spec(spec)), rendered)]
