"""Rules for an Alertmanager: validate the spec, then apply its files and its StatefulSet."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.control.plan import Condition, Plan, Refused
from common.resources.fields import duration_seconds
from common.workload.version import Version
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.controllers.alertmanager.objects import manifests
from prom_operator.controllers.alertmanager.objects.files import build_files
from prom_operator.controllers.alertmanager.observation import Observation
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.objects.manifests import Manifest, governing_service
from prom_operator.server.rules.adoption import plan_adoption, replace_adopted
from prom_operator.server.rules.apply import apply_objects
from prom_operator.server.rules.selection_counts import selection_counts
from prom_operator.server.rules.status import available_condition, config_complete
from prom_operator.server.rules.storage import refuse_shrinking
from prom_operator.server.rules.validation import refuse_headers, refuse_name

MIN_VERSION = Version(0, 22, 0)
"""The first release with the current matcher syntax, which allows several matchers for one label."""
HEADERS_SINCE = Version(0, 24, 0)
CONFIGURED = "Configured"


def refuse_invalid(observed: Observation) -> None:
    """Raise Refused for the first problem in the spec."""
    refuse_name(observed, ALERTMANAGER.stateful_set(observed.name))
    for check in (_check_version, _check_durations, refuse_shrinking):
        check(observed)


def _check_version(observed: Observation) -> None:
    if observed.version is None:
        raise Refused("InvalidSpec", f"spec.version: {observed.spec.version!r} is not a version such as v0.28.1")
    if observed.version < MIN_VERSION or observed.version.major > 0:
        message = f"spec.version: {observed.version} is not supported; use {MIN_VERSION} or a later 0.x release"
        raise Refused("UnsupportedVersion", message)
    refuse_headers(observed.spec.web, observed.version, HEADERS_SINCE)


def _check_durations(observed: Observation) -> None:
    spec = observed.spec
    for path, text in (
        ("retention", spec.retention),
        ("clusterGossipInterval", spec.cluster_gossip_interval),
        ("clusterPushpullInterval", spec.cluster_pushpull_interval),
        ("clusterPeerTimeout", spec.cluster_peer_timeout),
    ):
        if text and duration_seconds(text) is None:
            raise Refused("InvalidSpec", f"spec.{path}: {text!r} is not a duration such as 120h")


def refuse_missing_config(observed: Observation) -> None:
    """Raise Refused if the user's configuration existed and has been deleted.

    prometheus-operator falls back to a configuration without receivers, which silently drops notifications.
    """
    had = any((c.type, c.status) == (CONFIGURED, "True") for c in observed.reported)
    if had and not _has_config(observed):
        message = f"{_config_location(observed)} is missing; recreate it. The previous configuration stays in effect."
        raise Refused("SecretMissing", message)


def configured_condition(observed: Observation) -> Condition:
    """Return the Configured condition. A new Alertmanager may start before its configuration Secret exists."""
    if _has_config(observed):
        return Condition(CONFIGURED, "True", "AsWritten", "The provided configuration is in use")
    message = f"{_config_location(observed)} not found; alerts are received, but no notifications are sent"
    return Condition(CONFIGURED, "False", "SecretMissing", message)


def _has_config(observed: Observation) -> bool:
    return observed.spec.alertmanager_configuration is not None or bool(observed.user_config)


def _config_location(observed: Observation) -> str:
    return f"Secret {observed.meta.namespace}/{observed.configuration.name} with key {observed.configuration.key}"


def apply(observed: Observation) -> Plan:
    """Return the plan that applies every object, or raise Refused. Unchanged objects are not written."""
    refuse_missing_config(observed)
    rendered = build_files(observed)
    files, web_files = list(manifests.files(observed, rendered)), list(manifests.web_files(observed, rendered))
    members = manifests.stateful_set(observed, rendered)
    adoption = plan_adoption(observed, [members], files, [*web_files, *_copied_secret_revision(observed, files)])
    if (plan := replace_adopted(observed, adoption)) is not None:
        return plan
    if not adoption.kept:
        files += web_files
    servers = [*governing_service(observed, "alertmanager_service"), *([] if adoption.kept else [members])]
    plan = apply_objects(
        observed, adoption, files=files, digest=rendered.digest, servers=servers, stateful_sets=[members]
    )
    conditions = (
        available_condition(observed),
        Condition("Reconciled", "True", "Applied", f"Merged {rendered.merged} AlertmanagerConfigs"),
        config_complete(rendered.skipped, "AlertmanagerConfig"),
        configured_condition(observed),
    )
    counts = selection_counts([V1ALPHA1], (item.ref for item in observed.am_configs), rendered.skipped)
    return replace(plan, conditions=conditions, metrics=counts)


def _copied_secret_revision(observed: Observation, files: Sequence[Manifest]) -> Iterator[str]:
    """Yield the revision of the user's Secret if prometheus-operator copied notification templates from it.

    Adopted pods mount only the copy, so they must be replaced when the Secret changes.
    """
    name = ALERTMANAGER.config_secret(observed.name)
    generated = next(f for f in files if f["metadata"]["name"] == name)
    if any(item.name == name and item.keys - generated["data"].keys() for item in observed.owned):
        yield observed.mounted
