"""Rules for a ThanosRuler: validate the spec, then apply its files and its StatefulSet."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.sdk import Condition, Manifest, Plan, Refused, Version
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.server.names import RULER
from prom_operator.server.rollout.corrections import uncorrected_spec
from prom_operator.server.rules import apply_unsharded
from prom_operator.server.status import config_complete, selection_counts, update_bindings
from prom_operator.server.validation import parsed_version, refuse_name
from prom_operator.server.volumes.rules import refuse_missing_size
from prom_operator.server.workload.objects import web_secret
from prom_operator.server.workload.pod import is_distroless
from prom_operator.server.workload.pod_validation import (
    refuse_durations,
    refuse_port_name,
    refuse_route_prefix,
    refuse_url,
)
from prom_operator.server.workload.thanos import without_options
from prom_operator.server.workload.web import requires_client_certificate
from prom_operator.thanos_ruler.files import RulerFiles, build_files, file_objects
from prom_operator.thanos_ruler.observation import Observation
from prom_operator.thanos_ruler.pod import CONTAINER, local_probe, stateful_set

REMOTE_WRITE_SINCE = Version(0, 24, 0)
WEB_CONFIG_SINCE = Version(0, 21, 0)


def refuse_invalid(observed: Observation) -> None:
    """Raise Refused for the first problem in the spec."""
    refuse_name(observed, RULER.stateful_set(observed.name))
    for check in (_check_version, _check_query_endpoints, _check_durations, _check_web, refuse_missing_size):
        check(observed)


def _check_version(observed: Observation) -> None:
    version = parsed_version(observed, "v0.39.2")
    for desired, field, least in (
        (observed.spec.remote_write, "remoteWrite", REMOTE_WRITE_SINCE),
        (observed.spec.web, "web", WEB_CONFIG_SINCE),
    ):
        if desired and version < least:
            raise Refused.at("UnsupportedVersion", "spec.version", f"{field} requires {least} or later, not {version}")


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
    selected = [rules.ref for rules in observed.rule_sets]
    web_files = [web_secret(observed, rendered.web_config)] if rendered.web_config.content else []
    reconciled = Condition("Reconciled", "True", "Applied", f"{sum(map(len, rendered.rules))} rule files")
    report = Plan(
        steps=tuple(update_bindings(observed, observed.bindings, rendered.skipped)),
        conditions=(reconciled, config_complete(rendered.skipped, "rule")),
        metrics=selection_counts([PROMETHEUS_RULE_KIND], selected, rendered.skipped),
    )
    return apply_unsharded(
        observed,
        stateful_set(observed, rendered),
        partial(_uncorrected_stateful_sets, observed, rendered),
        report,
        files=list(file_objects(observed, rendered)),
        web_files=web_files,
        other_inputs=web_files,
        digest=rendered.digest,
        service="ruler_service",
    )


def _uncorrected_stateful_sets(observed: Observation, rendered: RulerFiles) -> list[Manifest]:
    tls = without_options(observed.spec.grpc_server_tls_config)
    features = ",".join(observed.spec.enable_features)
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
    return [stateful_set(replace(observed, spec=uncorrected_spec(spec)), rendered)]
