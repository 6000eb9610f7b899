"""Rules for an Alertmanager: validate the spec, then apply its files and its StatefulSet."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.control.plan import Condition, Plan, Refused
from common.resources.fields import duration_seconds
from common.workload.version import Version
from prom_operator.controllers.alertmanager.objects import manifests
from prom_operator.controllers.alertmanager.objects.files import build_files
from prom_operator.controllers.alertmanager.observation import Observation
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.objects.manifests import Manifest, governing_service
from prom_operator.server.rules.adoption import plan_adoption, replace_adopted
from prom_operator.server.rules.apply import apply_objects
from prom_operator.server.rules.status import available_condition, config_complete
from prom_operator.server.rules.storage import refuse_shrinking
from prom_operator.server.rules.validation import refuse_headers, refuse_name

MIN_VERSION = Version(0, 22, 0)
"""Matchers as they are written since then; before, one label could have one condition."""
HEADERS_SINCE = Version(0, 24, 0)
CONFIGURED = "Configured"


def refuse_invalid(observed: Observation) -> None:
    """Raises Refused for the first thing that is wrong."""
    refuse_name(observed, ALERTMANAGER.stateful_set(observed.name))
    for check in (_check_version, _check_durations, refuse_shrinking):
        check(observed)


def _check_version(observed: Observation) -> None:
    if observed.version is None:
        raise Refused("InvalidSpec", f"spec.version: {observed.spec.version!r} is not a version such as v0.28.1")
    if observed.version < MIN_VERSION or observed.version.major > 0:
        raise Refused(
            "UnsupportedVersion", f"spec.version: {observed.version} is not supported; ask for {MIN_VERSION} or later"
        )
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
    """Raises Refused where the user's configuration was there and is gone.

    prometheus-operator goes back to a configuration that tells nobody, which is found out when somebody should have
    been told. What runs goes on as it was; who wants it otherwise can write that into the Secret.
    """
    had = any((c.type, c.status) == (CONFIGURED, "True") for c in observed.reported)
    if had and not _has_config(observed):
        raise Refused(
            "SecretMissing",
            f"{_config_location(observed)} is gone: create it again. "
            "Until then all goes on with the configuration from before",
        )


def configured_condition(observed: Observation) -> Condition:
    """Whether anybody is told of alerts, as far as the Alertmanager itself says. At first the Secret may come later."""
    if _has_config(observed):
        return Condition(CONFIGURED, "True", "AsWritten", "the configuration is the one that was written")
    message = f"{_config_location(observed)} is not there: alerts are kept and shown, and nobody is told of them"
    return Condition(CONFIGURED, "False", "SecretMissing", message)


def _has_config(observed: Observation) -> bool:
    return observed.spec.alertmanager_configuration is not None or bool(observed.user_config)


def _config_location(observed: Observation) -> str:
    return f"Secret {observed.meta.namespace}/{observed.configuration.name} with a key {observed.configuration.key}"


def apply(observed: Observation) -> Plan:
    """Apply every object; where nothing differs nothing is written. Raises Refused where only a person can go on."""
    refuse_missing_config(observed)
    rendered = build_files(observed)
    files, web_files = list(manifests.files(observed, rendered)), list(manifests.web_files(observed, rendered))
    # The Service comes first: without it, members that start do not find each other.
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
        Condition("Reconciled", "True", "Applied", f"{rendered.merged} AlertmanagerConfigs are merged in"),
        config_complete(rendered.skipped, "AlertmanagerConfig"),
        configured_condition(observed),
    )
    return replace(plan, conditions=conditions)


def _copied_secret_revision(observed: Observation, files: Sequence[Manifest]) -> Iterator[str]:
    """The state of the user's Secret, where prometheus-operator has copied templates for notifications out of it.

    Its pods do not see that Secret itself, so when it changes they have to give way to ours, which do.
    """
    generated = next(f for f in files if f["metadata"]["name"] == ALERTMANAGER.config_secret(observed.name))
    if any(
        item.name == ALERTMANAGER.config_secret(observed.name) and item.keys - generated["data"].keys()
        for item in observed.owned
    ):
        yield observed.mounted
