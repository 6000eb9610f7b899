"""Generate the configuration, rule and TLS files of a Prometheus."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Sequence
from functools import cache, partial

from msgspec import Struct

from common.sdk import SpecFinding
from prom_operator.config.errors import ConfigError, Skipped
from prom_operator.config.packing import pack_files
from prom_operator.config.prometheus.additional import Review
from prom_operator.config.prometheus.fragment import Monitor, ReferenceValues, ScrapeFragment, scrape_fragment
from prom_operator.config.prometheus.generate import MIN_RULE_DIRECTORIES, agent_config, offline_config, server_config
from prom_operator.config.prometheus.split import size_warnings, split_config
from prom_operator.config.published import published_text
from prom_operator.config.references import Reference, Resolver, references_in
from prom_operator.config.rule_files.generate import rule_files
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.pod import RULES_DIR
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.server.workload import web
from prom_operator.server.workload.objects import files_digest
from prom_operator.server.workload.pod import version_of_image
from prom_operator.server.workload.web import WebConfig

CONFIG_KEY = "prometheus.yaml.gz"


class PrometheusFiles(Struct, frozen=True):
    """The generated files, and the resources that were skipped."""

    configuration: tuple[bytes, ...]
    """The gzipped main file, followed by any job files; empty if the user manages the configuration."""
    rules: tuple[dict[str, str], ...]
    """Rule files, one mapping for each ConfigMap; empty without a rule selector."""
    assets: tuple[dict[str, str], ...]
    """TLS files, one mapping for each Secret."""
    web_config: WebConfig
    skipped: tuple[Skipped, ...]
    findings: tuple[SpecFinding, ...]
    """What is wrong with the additional configuration, or with the size of the whole."""
    jobs: int
    rule_files: int
    digest: str
    """The digest of all mounted files."""
    offline: str = ""
    """What a copy loads instead of `configuration`."""


def build_files(observed: Observation) -> PrometheusFiles:
    """Generate the files. Invalid monitors and rules are skipped; an invalid Prometheus raises Refused."""
    skipped = [why.skipping(ref) for ref, why in observed.unreadable]
    fragments = list(scrape_fragments(observed, skipped))
    rules = () if observed.spec.rule_selector is None else rule_files(observed.rule_sets, observed.context, skipped)
    values = Resolver(observed.meta.namespace, observed.values)
    numbers = range(max(len(rules), MIN_RULE_DIRECTORIES))
    directories = [f"{RULES_DIR}/{observed.names.rules_config_map(observed.name, n)}/*.yaml" for n in numbers]
    web_config = _web_config(observed)
    # Generated even if the user manages the configuration, so that errors show before a selector is added.
    context = observed.context
    checked = dataclasses.replace(context, version=version_of_image(observed.spec, "prometheus", context.version))
    review = Review(checked, cache(partial(published_text, observed.generated, CONFIG_KEY)))
    render = partial(_render_config, observed, directories, values, review)
    compressed = split_config(render, fragments, context.version, observed.job_files)
    files = dict(values.assets)
    for item in fragments:
        files.update(item.assets)
    assets = tuple(pack_files(files.items()))
    web_files = [{web.WEB_CONFIG_FILE: web_config.text}] if web_config.content else []
    offline = ""
    if observed.is_copy:
        offline = offline_config(observed.name, observed.spec, context, directories, observed.retention)
    return PrometheusFiles(
        configuration=() if is_config_unmanaged(observed.spec) else compressed,
        rules=rules,
        assets=assets,
        web_config=web_config,
        skipped=tuple(skipped),
        findings=(*review.findings, *size_warnings(compressed, context.version)),
        jobs=sum(len(f.jobs) for f in fragments),
        rule_files=sum(map(len, rules)),
        digest=files_digest((*rules, *assets, *web_files), b"".join(compressed)),
        offline=offline,
    )


def _web_config(observed: Observation) -> WebConfig:
    try:
        return web.web_config(observed)
    except ConfigError as problem:
        raise problem.refusal() from None


def _render_config(
    observed: Observation, directories: list[str], values: Resolver, review: Review, fragments: Sequence[ScrapeFragment]
) -> str:
    try:
        if observed.is_agent:
            return agent_config(observed.name, observed.context, fragments, values, review)
        return server_config(
            observed.name, observed.spec, observed.context, fragments, directories, values, observed.retention, review
        )
    except ConfigError as problem:
        raise problem.refusal() from None


def scrape_fragments(observed: Observation, skipped: list[Skipped]) -> Iterator[ScrapeFragment]:
    """Yield the scrape jobs of each valid monitor, and add the invalid ones to `skipped`."""
    inherited = (observed.spec.api_server_config, observed.spec.scrape_classes)
    shared = tuple(sorted(set(references_in(inherited, observed.meta.namespace))))
    for monitor in observed.monitors:
        outcome = scrape_fragment(monitor, observed.context, _reference_values(monitor, shared, observed))
        if isinstance(outcome, ConfigError):
            skipped.append(outcome.skipping(monitor.ref))
        else:
            yield outcome


def _reference_values(monitor: Monitor, shared: tuple[Reference, ...], observed: Observation) -> ReferenceValues:
    return tuple((reference, observed.values.get(reference)) for reference in (*monitor.references, *shared))
