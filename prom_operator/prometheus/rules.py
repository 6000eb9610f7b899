"""Rules for a Prometheus: validate the spec, report the status, and apply its files and StatefulSets."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from functools import partial

from msgspec.structs import replace

from common.sdk import Condition, Manifest, Plan, Refused, Step, Version
from common.sdk.engine import combine
from common.sdk.kube import QuantityError, parse_quantity
from common.sdk.resources import TIME_PATTERN
from prom_operator.api.v1 import Query
from prom_operator.config.packing import compress
from prom_operator.config.prometheus.compat import NEWEST_KNOWN
from prom_operator.config.prometheus.retention import RETENTION_IN_FILE_SINCE
from prom_operator.config.syntax import duration_ms, not_a_size, size_bytes
from prom_operator.config.version import parse
from prom_operator.prometheus import objects
from prom_operator.prometheus.files import PrometheusFiles, build_files
from prom_operator.prometheus.history import refuse_expiring_history, refuse_misplaced_pvcs
from prom_operator.prometheus.observation import MAX_SHARDS, Observation
from prom_operator.prometheus.probes import refuse_failing_probes
from prom_operator.prometheus.topology import zones
from prom_operator.prometheus.uncorrected import uncorrected_config, uncorrected_pods
from prom_operator.prometheus.upgrade import refuse_breaking_changes
from prom_operator.server import status
from prom_operator.server.calls import CreateConfiguration
from prom_operator.server.rollout.adoption import replace_adopted
from prom_operator.server.rollout.corrections import (
    defer_corrections,
    plan_adoption_across_upgrade,
    uncorrected_spec,
    with_deferral,
)
from prom_operator.server.rollout.rules import immutable_changes, one_shard_at_a_time
from prom_operator.server.rules import apply_objects
from prom_operator.server.selection.selectors import SELECTABLE_KINDS
from prom_operator.server.status import config_complete, selection_counts, update_bindings
from prom_operator.server.validation import parsed_version, refuse_headers, refuse_name
from prom_operator.server.volumes.rules import refuse_missing_size
from prom_operator.server.workload.objects import web_secret
from prom_operator.server.workload.pod_validation import (
    refuse_durations,
    refuse_port_name,
    refuse_route_prefix,
    refuse_url,
)
from prom_operator.server.workload.shard_retention import expire_shards, report_outdated_flags
from prom_operator.server.workload.web import probe_files

MIN_VERSION = Version(2, 0, 0)
WEB_CONFIG_SINCE = Version(2, 24, 0)
HEADERS_SINCE = Version(2, 31, 0)
AGENT_SINCE = Version(2, 32, 0)
MAX_MAJOR = 3
MIN_DOWNGRADE_FROM_V3 = Version(2, 55, 0)
"""The first release guaranteed to read data written by 3.x. Source: "Prometheus 3.0 migration guide"."""


def refuse_invalid(observed: Observation) -> None:
    """Raise Refused for the first problem in the spec."""
    _check_shards(observed)
    refuse_name(observed, observed.names.stateful_set(observed.name, observed.shard_count - 1))
    version = parsed_version(observed, "v3.5.0")
    if version < MIN_VERSION or version.major > MAX_MAJOR:
        raise Refused.at("UnsupportedVersion", "spec.version", f"{version} is not supported; use 2.x or 3.x")
    _check_agent(observed, version)
    _check_web(observed, version)
    _check_downgrade(observed, version)
    for check in (_check_durations, _check_sizes, _check_sidecar, refuse_missing_size, refuse_invalid_percentage):
        check(observed)
    refuse_misplaced_pvcs(observed)
    refuse_expiring_history(observed)
    refuse_breaking_changes(observed)


def _check_shards(observed: Observation) -> None:
    if observed.spec.shards > MAX_SHARDS:
        raise Refused.at("InvalidSpec", "spec.shards", f"{observed.spec.shards} exceeds the maximum of {MAX_SHARDS}")
    if observed.shard_count < (least := len(zones(observed.spec))):
        message = f"spec.shards: each zone in spec.shardingStrategy needs a shard; set at least {least}"
        raise Refused("InvalidSpec", message, field="spec.shards")


def _check_agent(observed: Observation, version: Version) -> None:
    if observed.is_agent and version < AGENT_SINCE:
        message = f"spec.version: agent mode requires {AGENT_SINCE} or later, not {version}"
        raise Refused("UnsupportedVersion", message, field="spec.version")
    if observed.mode not in ("", "StatefulSet"):
        raise Refused.at("InvalidSpec", "spec.mode", f"{observed.mode!r} is not supported; use StatefulSet")


def _check_web(observed: Observation, version: Version) -> None:
    """Refuse web settings with which the pods would not start, or would silently serve plain HTTP."""
    web = observed.spec.web
    if web is not None and (web.tls_config or web.http_config) and version < WEB_CONFIG_SINCE:
        message = f"web.tlsConfig and web.httpConfig require {WEB_CONFIG_SINCE} or later, not {version}"
        raise Refused.at("UnsupportedVersion", "spec.version", message)
    refuse_headers(observed.spec.web, version, HEADERS_SINCE)
    if web is not None and web.max_connections is not None and web.max_connections < 1:
        raise Refused.at(
            "InvalidSpec", "spec.web.maxConnections", "the probes need a connection; set a limit such as 512"
        )
    refuse_port_name(observed, ("grpc",) if observed.spec.thanos is not None else ())
    refuse_route_prefix(observed)
    refuse_url("externalUrl", observed.spec.external_url)
    refuse_failing_probes(observed.spec, version)


def _check_downgrade(observed: Observation, version: Version) -> None:
    """Refuse a downgrade from 3.x to a release before 2.55, which may be unable to read the index and start.

    This is a precaution: releases up to 3.16 still write the old format, and 2.53 can read data from 3.5.
    """
    runs = max((v for v in (parse(s.version) for s in observed.shards) if v is not None), default=None)
    if (
        runs is not None
        and runs.major >= 3
        and version < MIN_DOWNGRADE_FROM_V3
        and not _reverts_stop(observed, version)
    ):
        message = f"{version} cannot read data written by {runs}; downgrade to {MIN_DOWNGRADE_FROM_V3} first"
        raise Refused.at("DowngradeNotPossible", "spec.version", message)


def _reverts_stop(observed: Observation, version: Version) -> bool:
    """Whether only the first pod of a stopped rollout has left this version. The other replicas have the data too."""
    for shard in observed.shards:
        runs = parse(shard.version) or version
        is_stopped = shard.stopped_by_comparison and any(parse(pod.version) == version for pod in shard.pods)
        if runs != version and not (is_stopped and (runs.major, runs.minor) <= NEWEST_KNOWN):
            return False
    return True


def _check_durations(observed: Observation) -> None:
    spec = observed.spec
    query = spec.query or Query()
    alert = spec.rules.alert
    refuse_durations(
        {
            "scrapeInterval": spec.scrape_interval,
            "evaluationInterval": spec.evaluation_interval,
            "retention": spec.retention,
            "query.lookbackDelta": query.lookback_delta,
            "query.timeout": query.timeout,
            "rules.alert.forOutageTolerance": alert.for_outage_tolerance,
            "rules.alert.forGracePeriod": alert.for_grace_period,
            "rules.alert.resendDelay": alert.resend_delay,
        }
    )
    timeout = duration_ms(spec.scrape_timeout) if spec.scrape_timeout else None
    interval = duration_ms(spec.scrape_interval or "30s")
    if timeout is not None and interval is not None and timeout > interval:
        message = f"spec.scrapeTimeout {spec.scrape_timeout} is longer than spec.scrapeInterval {spec.scrape_interval}"
        raise Refused("InvalidSpec", message, field="spec.scrapeTimeout")


def _check_sizes(observed: Observation) -> None:
    spec = observed.spec
    for path, text in (
        ("retentionSize", spec.retention_size),
        ("bodySizeLimit", spec.body_size_limit),
        ("enforcedBodySizeLimit", spec.enforced_body_size_limit),
    ):
        if text and size_bytes(text) is None:
            raise Refused.at("InvalidSpec", f"spec.{path}", not_a_size(text))


def _check_sidecar(observed: Observation) -> None:
    if (sidecar := observed.spec.thanos) is None:
        return
    refuse_durations(
        {
            "thanos.blockSize": sidecar.block_duration,
            "thanos.readyTimeout": sidecar.ready_timeout,
            "thanos.getConfigInterval": sidecar.get_config_interval,
            "thanos.getConfigTimeout": sidecar.get_config_timeout,
        }
    )
    if duration_ms(sidecar.get_config_interval) == 0:
        raise Refused.at("InvalidSpec", "spec.thanos.getConfigInterval", "must be longer than 0, such as 30s")
    time = sidecar.min_time
    if (
        time
        and "$(" not in time
        and duration_ms(time.removeprefix("-")) is None
        and not re.fullmatch(TIME_PATTERN, time)
    ):
        examples = "a duration such as -2w, nor a time such as 2026-01-31T12:00:00Z"
        raise Refused.at("InvalidSpec", "spec.thanos.minTime", f"{time!r} is neither {examples}")


def refuse_invalid_percentage(observed: Observation) -> None:
    """Raise Refused for a percentage with which Prometheus would reject the whole configuration."""
    configured = observed.spec.retention_percentage
    try:
        valid = 0 <= parse_quantity(configured or 0) <= 100
    except QuantityError:
        valid = False
    if not valid:
        message = f"spec.retentionPercentage: {configured!r} is not a number from 0 to 100, such as 80"
        raise Refused("InvalidSpec", message, field="spec.retentionPercentage")


def refuse_mixed_retention(observed: Observation, kept: Collection[str]) -> None:
    """Raise Refused if pods before 3.11 would share the configuration file with pods that have no retention flags.

    The former do not start if the file sets the retention, and the latter keep only 15 days of data if it does not.
    `kept` names the StatefulSets whose adopted pods keep running.
    """
    adopted = observed.version_without_retention_flags
    if adopted is None or observed.valid_version >= RETENTION_IN_FILE_SINCE or set(observed.stateful_sets) <= set(kept):
        return
    raise Refused.at(
        "DowngradeNotPossible",
        "spec.version",
        f"starting {observed.version} would reset the retention of the {adopted} pods that "
        f"prometheus-operator created to 15 days. Set spec.version to v{adopted} and add an annotation to "
        "spec.podMetadata.annotations. Lower the version after all pods have restarted",
    )


def prometheus_status(observed: Observation) -> dict[str, object]:
    """Return the status fields other than conditions."""
    shards = [{"shardID": str(n), **status.shard_counts(observed, n)} for n in range(observed.shard_count)]
    return {**status.workload_status(observed), "shards": observed.shard_count, "shardStatuses": shards}


def prometheus_conditions(observed: Observation, rendered: PrometheusFiles) -> Iterator[Condition]:
    """Yield the conditions of a Prometheus whose objects are applied."""
    if observed.is_copy and not observed.is_disposable:
        yield Condition("Reconciled", "True", "Applied", "A copy has no scrape jobs and no rules")
    elif not rendered.configuration:
        secret = observed.names.config_secret(observed.name)
        message = f"No monitor selector is set, so you manage the configuration in Secret {secret}"
        message += ". Otherwise set one, or the flag --disable-unmanaged-prometheus-configuration"
        yield Condition("Reconciled", "True", "ConfigurationUnmanaged", message)
    else:
        message = f"{rendered.jobs} scrape jobs, {rendered.rule_files} rule files"
        yield Condition("Reconciled", "True", "Applied", message)
    yield config_complete(rendered.skipped, "monitor and rule", rendered.findings)
    yield from status.config_warnings(rendered.findings)


def apply(observed: Observation) -> Plan:
    """Return the plan that applies every object. Unchanged objects are not written."""
    rendered = build_files(observed)
    desired = list(objects.stateful_sets(observed, rendered))
    uncorrected = partial(_uncorrected_stateful_sets, observed, rendered)
    deferred = defer_corrections(observed, desired, uncorrected)
    if deferred and (loadable := uncorrected_config(observed.spec)) != observed.spec:
        rendered = build_files(replace(observed, spec=loadable))
    desired = deferred or desired
    web = rendered.web_config
    files = list(objects.files(observed, rendered))
    # A new shard would run our pods, which cannot share the web configuration with adopted ones.
    extra = [web_secret(observed, web), observed.shard_count] if web.content else []
    adoption = plan_adoption_across_upgrade(observed, desired, uncorrected, files, extra)
    refuse_mixed_retention(observed, adoption.kept)
    if (plan := replace_adopted(observed, adoption)) is not None:
        return plan
    if web.content and not adoption.kept:
        files.append(web_secret(observed, web, probe_files(observed.spec, web.scheme)))
    now, waiting = one_shard_at_a_time(observed, [m for m in desired if m["metadata"]["name"] not in adoption.kept])
    recreated = {*immutable_changes(observed), *adoption.replaced}
    servers = [*(m for m in now if m["metadata"]["name"] not in recreated), *objects.governing_service(observed)]
    secrets = objects.config_secrets(observed, rendered)
    digest = rendered.digest
    plan = apply_objects(
        observed, adoption, files=files, digest=digest, servers=servers, stateful_sets=desired, other_secrets=secrets
    )
    selected = (*(m.ref for m in observed.monitors), *(r.ref for r in observed.rule_sets))
    bindings = update_bindings(observed, observed.bindings, rendered.skipped)
    conditions = list(prometheus_conditions(observed, rendered))
    if observed.retention is None or not rendered.configuration:  # otherwise the configuration overrides the flags
        conditions += report_outdated_flags(observed, desired[0])
    selection: Plan = Plan(tuple(bindings), metrics=selection_counts(SELECTABLE_KINDS, selected, rendered.skipped))
    return combine(
        Plan(tuple(_create_empty_config(observed, rendered)), reasons=(waiting,) if waiting else ()),
        plan,
        expire_shards(observed),
        None if observed.is_copy else selection,
        Plan(conditions=with_deferral(conditions, deferred)),
    )


def _uncorrected_stateful_sets(observed: Observation, rendered: PrometheusFiles) -> list[Manifest]:
    spec = uncorrected_config(uncorrected_pods(observed.spec, observed.context.version))
    return list(objects.stateful_sets(replace(observed, spec=uncorrected_spec(spec)), rendered))


def _create_empty_config(observed: Observation, rendered: PrometheusFiles) -> Iterator[Step]:
    """Create an empty Secret for a user-managed configuration, because the pods cannot start without one."""
    if not rendered.configuration and not observed.configured:
        empty = objects.config_secret(observed, observed.names.config_secret(observed.name), compress(""))
        yield Step(CreateConfiguration(empty), "Creating an empty Secret for the user-managed configuration")
