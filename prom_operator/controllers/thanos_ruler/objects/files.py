"""The files of one ThanosRuler, made from what was observed, and what is left out of them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.control.plan import Refused
from prom_operator.config.errors import ConfigError, Skipped
from prom_operator.config.packing import pack_files
from prom_operator.config.prometheus import remote
from prom_operator.config.references import Resolver
from prom_operator.config.rule_files.generate import rule_files
from prom_operator.config.yaml_text import dump_yaml
from prom_operator.controllers.thanos_ruler.objects.arguments import REMOTE_WRITE_VOLUME, secret_files
from prom_operator.controllers.thanos_ruler.observation import Observation
from prom_operator.server.objects import web
from prom_operator.server.objects.manifests import files_digest
from prom_operator.server.objects.web import WebConfig


class RulerFiles(Struct, frozen=True, kw_only=True):
    """The files as they are wanted now."""

    rules: tuple[dict[str, str], ...]
    """Rule files, one mapping for each ConfigMap."""
    remote_write: str
    """Where samples are sent to; empty where they are kept."""
    startup_files: Mapping[str, str]
    """Files that Thanos reads when it starts and never again, by their volumes: rulers restart for changed ones."""
    assets: tuple[dict[str, str], ...]
    """TLS files, one mapping for each Secret."""
    web_config: WebConfig
    """How the web server answers."""
    skipped: tuple[Skipped, ...]
    digest: str
    """Of everything that pods mount and reload."""


def build_files(observed: Observation) -> RulerFiles:
    """Make the files. Raises Refused for what is wrong with the ruler itself; a wrong PrometheusRule is left out."""
    skipped = [Skipped(ref, why.code, why.message) for ref, why in observed.unreadable]
    rules = rule_files(observed.rule_sets, observed.context, skipped, thanos=True)
    values = Resolver(observed.meta.namespace, observed.values)
    try:
        web_config = web.web_config(observed)
        sent = _remote_write(observed, values)
        startup_files = dict(_startup_files(observed, values, sent))
    except ConfigError as problem:
        raise Refused(problem.code, f"spec: {problem.message}") from None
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
    """Raises LeftOut where one is missing: a ruler that restarted without it would not come back.

    Source: Thanos, cmd/thanos/rule.go: a reload reads the rules alone. prometheus-operator leaves it to its users to
    restart rulers, which ask, and tell, those of before until then.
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
