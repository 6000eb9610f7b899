"""Generate the configuration and TLS files of an Alertmanager."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Manifest, Refused, SpecFinding
from common.sdk.control import Diagnosis
from common.sdk.workload import NOT_READ
from prom_operator.alertmanager.arguments import CLUSTER_TLS_FILE
from prom_operator.alertmanager.observation import Observation
from prom_operator.alertmanager.template_files import CheckedTemplates, check_templates
from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, Receiver, Route
from prom_operator.config.alertmanager.base import base_config
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.config.alertmanager.fragment import ConfigFragment, SelectedConfig, config_fragment
from prom_operator.config.alertmanager.generate import NULL_RECEIVER_CONFIG, BaseConfig, merge_config, read_config
from prom_operator.config.alertmanager.integrations import UNREAD_GLOBALS
from prom_operator.config.errors import ConfigError, ResourceRef, Skipped, as_config_error
from prom_operator.config.packing import MAX_SECRET_BYTES, compress, pack_files, size_warning
from prom_operator.config.published import published_text
from prom_operator.config.references import references_in
from prom_operator.config.strict.decode import NOT_CHECKED
from prom_operator.config.yaml_text import dump_yaml
from prom_operator.diagnosis.routes.resource import Membership, spec_problems
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import asset_secrets, secret, web_secret
from prom_operator.server.workload.pod import version_of_image
from prom_operator.server.workload.web import WebConfig

_SHRINK = "Move some AlertmanagerConfigs to another Alertmanager"
_UNREAD_BASE = AlertmanagerConfigSpec(route=Route(receiver="null"), receivers=(Receiver(name="null"),))
"""Stands in for an AlertmanagerConfig that an offline plan does not have, so that the rest is still checked."""


class AlertmanagerFiles(Struct, frozen=True, kw_only=True):
    """The generated files, and the resources that were skipped."""

    configuration: bytes
    """The gzipped configuration file."""
    templates: CheckedTemplates
    assets: tuple[dict[str, str], ...]
    """TLS files, one mapping for each Secret."""
    web_config: WebConfig
    gossip: WebConfig | None
    """The TLS configuration for cluster traffic, if any."""
    skipped: tuple[Skipped, ...]
    ineffective: Mapping[ResourceRef, Sequence[Diagnosis]]
    """The problems of the AlertmanagerConfigs that are loaded, but of which a route or a receiver gets no alert."""
    findings: tuple[SpecFinding, ...]
    """Those as warnings, and what is wrong with the base configuration or with the size of the whole."""
    merged: int
    """The number of AlertmanagerConfigs in the configuration."""
    digest: str
    """The digest of all files that the pods reload."""


def build_files(observed: Observation) -> AlertmanagerFiles:
    """Generate the files. Invalid AlertmanagerConfigs are skipped; an invalid Alertmanager raises Refused."""
    skipped = [why.skipping(ref) for ref, why in observed.unreadable]
    try:
        text, assets = _base_config(observed)
        unread = observed.user_config == NOT_READ
        location = _config_location(observed)
        base = BaseConfig(UNREAD_GLOBALS) if unread else read_config(text, _image_context(observed), location)
        parts = list(_fragments(observed, base, skipped))
        try:
            text = merge_config(text, parts) if parts else text
        except ConfigError as problem:
            raise base.error or problem from None
        # Refusing what an earlier release has already published would protect nothing, and stop all other changes.
        if base.error is not None and text != published_text(observed.generated, GENERATED_KEY):
            raise base.error
        version = _image_context(observed).version
        templates = check_templates(observed, text, version) if base.error is None else CheckedTemplates(text)
        web_config = web.web_config(observed)
        gossip = _cluster_tls(observed)
    except ConfigError as problem:
        raise Refused(problem.code, problem.message, field=problem.field) from None
    zipped = compress(templates.text)
    if len(zipped) > MAX_SECRET_BYTES:
        raise Refused(
            "ConfigurationTooLarge",
            f"The compressed configuration has {len(zipped)} bytes, but a Secret holds at most "
            f"{MAX_SECRET_BYTES}. {_SHRINK}",
        )
    files = dict(assets)
    for part in parts:
        files.update(part.assets)
    chunks = tuple(pack_files(files.items()))
    ineffective = _ineffective(observed, skipped)
    warnings = (problem.finding(ref) for ref, problems in ineffective.items() for problem in problems)
    return AlertmanagerFiles(
        configuration=zipped,
        templates=templates,
        assets=chunks,
        web_config=web_config,
        gossip=gossip,
        skipped=tuple(skipped),
        ineffective=ineffective,
        findings=(*_findings(base, location), *templates.findings, *size_warning(len(zipped), _SHRINK), *warnings),
        merged=len(parts),
        digest=_digest(observed, templates, files),
    )


def _ineffective(observed: Observation, skipped: Sequence[Skipped]) -> dict[ResourceRef, Sequence[Diagnosis]]:
    context = replace(observed.context, generated=b"{}")  # it is part of the key of a cache
    excluded = {item.ref for item in skipped}
    members = [Membership(c, observed.name, context) for c in observed.am_configs if c.ref not in excluded]
    if isinstance(observed.base, SelectedConfig):
        members.append(Membership(observed.base, observed.name, context, is_base=True))
    return {member.config.ref: problems for member in members if (problems := spec_problems(member))}


def _image_context(observed: Observation) -> AlertmanagerContext:
    context = observed.context
    return replace(context, version=version_of_image(observed.spec, "alertmanager", context.version))


def _findings(base: BaseConfig, location: str) -> Iterator[SpecFinding]:
    if base.error is not None:
        yield SpecFinding(base.error.code, f"{base.error.message} (a pod that restarts will not start)")
    if base.unchecked:
        message = f"{location}: {', '.join(base.unchecked[:5])} was not checked, because the version is too new"
        yield SpecFinding(NOT_CHECKED, message, error=False)


def _config_location(observed: Observation) -> str:
    if observed.spec.alertmanager_configuration is not None:
        return f"AlertmanagerConfig {observed.meta.namespace}/{observed.spec.alertmanager_configuration.name}"
    return f"Secret {observed.meta.namespace}/{observed.configuration.name}, {observed.configuration.key}"


def _base_config(observed: Observation) -> tuple[str, Mapping[str, str]]:
    """Return the user's base configuration and its TLS files."""
    configured = observed.spec.alertmanager_configuration
    if configured is not None:
        base = observed.base or SelectedConfig(observed.meta.namespace, configured.name, _UNREAD_BASE)
        if isinstance(base, ConfigError):
            raise ConfigError.at(base.code, "spec.alertmanagerConfiguration", base.message)
        web.require_references(observed, configured.templates, "spec.alertmanagerConfiguration.templates")
        return base_config(configured, base, observed.context, observed.values)
    return (NULL_RECEIVER_CONFIG if observed.user_config in ("", NOT_READ) else observed.user_config), {}


def _fragments(observed: Observation, base: BaseConfig, skipped: list[Skipped]) -> Iterator[ConfigFragment]:
    for am_config in observed.am_configs:
        try:
            fragment = config_fragment(am_config, observed.context, base.settings, observed.values)
            base.check_names(fragment)
            yield fragment
        except Exception as error:
            problem = as_config_error(error)
            skipped.append(problem.skipping(am_config.ref))


def _cluster_tls(observed: Observation) -> WebConfig | None:
    configured = observed.spec.cluster_tls
    if configured is None:
        return None
    web.require_references(observed, configured)
    server = web.server_tls(configured.server, "server_", "spec.clusterTLS.server")
    client = web.client_tls(configured.client, "client_", "spec.clusterTLS.client")
    content = {"tls_server_config": server.content, "tls_client_config": client.content}
    return WebConfig(content, (*server.sources, *client.sources))


def _digest(observed: Observation, templates: CheckedTemplates, assets: Mapping[str, str]) -> str:
    digest = hashlib.sha256(f"{observed.mounted}\0{dump_yaml(assets)}\0{templates.text}".encode())
    for content in templates.copies.values():
        digest.update(b"\0" + content)
    for reference in references_in(observed.spec.alertmanager_configuration, observed.meta.namespace):
        digest.update(f"\0{observed.values.get(reference)}".encode())
    return digest.hexdigest()[:16]


def file_secrets(observed: Observation, rendered: AlertmanagerFiles) -> Iterator[Manifest]:
    """Build the Secrets that all pods mount."""
    files = {GENERATED_KEY: rendered.configuration, **rendered.templates.copies}
    yield secret(observed, ALERTMANAGER.config_secret(observed.name), files)
    yield from asset_secrets(observed, rendered.assets)


def web_secrets(observed: Observation, rendered: AlertmanagerFiles, probes: Mapping[str, str]) -> Iterator[Manifest]:
    """Build the Secrets that adopted pods cannot use. `probes` has the files that the probes need."""
    yield web_secret(observed, rendered.web_config, probes)
    if rendered.gossip is not None:
        yield secret(observed, ALERTMANAGER.cluster_tls_secret(observed.name), {CLUSTER_TLS_FILE: rendered.gossip.text})
