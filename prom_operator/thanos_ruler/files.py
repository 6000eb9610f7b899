"""Generate the rule, remote write and TLS files of a ThanosRuler."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.sdk import Manifest
from prom_operator.config.errors import ConfigError, Skipped
from prom_operator.config.packing import pack_files
from prom_operator.config.prometheus import remote
from prom_operator.config.references import Resolver
from prom_operator.config.rule_files.generate import rule_files
from prom_operator.config.yaml_text import dump_yaml
from prom_operator.server.names import RULER
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import files_digest, rule_config_maps, secret
from prom_operator.server.workload.web import WebConfig
from prom_operator.thanos_ruler.arguments import (
    REMOTE_WRITE_FILE,
    REMOTE_WRITE_VOLUME,
    secret_files,
)
from prom_operator.thanos_ruler.observation import Observation


class RulerFiles(Struct, frozen=True, kw_only=True):
    """The generated files, and the resources that were skipped."""

    rules: tuple[dict[str, str], ...]
    """Rule files, one mapping for each ConfigMap."""
    remote_write: str
    """The remote write configuration; empty if samples are stored locally."""
    startup_files: Mapping[str, str]
    """The files that Thanos reads only at startup, by volume name. A change restarts the pods."""
    assets: tuple[dict[str, str], ...]
    """TLS files, one mapping for each Secret."""
    web_config: WebConfig
    skipped: tuple[Skipped, ...]
    digest: str
    """The digest of all files that the pods reload."""


def build_files(observed: Observation) -> RulerFiles:
    """Generate the files. Invalid PrometheusRules are skipped; an invalid ThanosRuler raises Refused."""
    skipped = [why.skipping(ref) for ref, why in observed.unreadable]
    rules = rule_files(observed.rule_sets, observed.rules_context, skipped, thanos=True)
    values = Resolver(observed.meta.namespace, observed.values)
    try:
        web_config = web.web_config(observed)
        sent = _remote_write(observed, values)
        startup_files = dict(_startup_files(observed, values, sent))
    except ConfigError as problem:
        raise problem.refusal() from None
    assets = tuple(pack_files(values.assets.items())) if values.assets else ()
    return RulerFiles(
        rules=rules,
        remote_write=sent,
        startup_files=startup_files,
        assets=assets,
        web_config=web_config,
        skipped=tuple(skipped),
        digest=files_digest((*rules, *assets, {"remote-write": sent})),
    )


def _startup_files(observed: Observation, values: Resolver, sent: str) -> Iterator[tuple[str, str]]:
    """Yield the files that a reload does not read. Source: Thanos, cmd/thanos/rule.go.

    A missing file raises ConfigError, because a ruler could not restart without it.
    """
    if sent:
        yield REMOTE_WRITE_VOLUME, sent
    for file in secret_files(observed.spec):
        yield file.volume, values.secret(file.key, file.field)


def _remote_write(observed: Observation, values: Resolver) -> str:
    endpoints = observed.spec.remote_write
    remote.check_names(endpoints, "remoteWrite")
    written = [remote.write_config(item, i, observed.context, values) for i, item in enumerate(endpoints)]
    return dump_yaml({"remote_write": written}) if written else ""


def file_objects(observed: Observation, rendered: RulerFiles) -> Iterator[Manifest]:
    """Build the Secrets and ConfigMaps that all pods mount."""
    if rendered.remote_write:
        yield secret(observed, RULER.config_secret(observed.name), {REMOTE_WRITE_FILE: rendered.remote_write})
    for n, chunk in enumerate(rendered.assets):
        yield secret(observed, RULER.assets_secret(observed.name, n), chunk)
    yield from rule_config_maps(observed, rendered.rules)
