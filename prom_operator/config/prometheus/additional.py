"""Load raw configuration from the Secrets that the `additional*` fields of a Prometheus reference."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

import yaml

from common.sdk import JsonDict, JsonMapping, SpecFinding
from common.sdk.workload import NOT_READ, Loader
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import raw_jobs, sharding
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.strict.decode import LOADER, NOT_CHECKED, Format
from prom_operator.config.yaml_text import PlainScalar, compose_yaml, dump_items, load_yaml, scalar

_JOB = "prometheus.ScrapeConfig"
_FALLBACK = "fallback_scrape_protocol"
_STR_TAG = "tag:yaml.org,2002:str"
_NUMBER_OR_BOOL = re.compile(r"[\w.+:-]+", re.ASCII)
_GO_NON_STRING = re.compile(r"[yYnN]|[-+]?\.?[0-9][\w.+:-]*", re.ASCII)


class _VerbatimLoader(Loader):
    """Preserves unquoted scalars: Python reads `1e3` and `y` as strings, but Go as a number and a boolean."""

    def word(self, node: yaml.ScalarNode) -> str:
        """Construct a scalar, or raise YAMLError if it is tagged as a number or boolean but is not one."""
        text = str(self.construct_scalar(node))
        if node.tag == _STR_TAG:
            return PlainScalar(text) if not node.style and _GO_NON_STRING.fullmatch(text) else text
        if not _NUMBER_OR_BOOL.fullmatch(text):
            raise yaml.constructor.ConstructorError(
                problem=("value does not match its tag"), problem_mark=node.start_mark
            )
        return PlainScalar(text)


for _tag in (_STR_TAG, *(f"tag:yaml.org,2002:{kind}" for kind in ("int", "float", "bool", "timestamp"))):
    _VerbatimLoader.add_constructor(_tag, _VerbatimLoader.word)


def load_entries(text: str, path: str) -> list[JsonDict]:
    """Parse a YAML list of mappings, or raise ConfigError. The list is empty if the Secret was not read."""
    try:
        parsed = None if text == NOT_READ else load_yaml(text, path, _VerbatimLoader)
    except ConfigError as error:
        raise ConfigError(error.code, error.message, path) from None
    if parsed is None:
        return []
    if not isinstance(parsed, list) or not all(isinstance(item, dict) for item in parsed):
        raise ConfigError.at("InvalidYAML", path, "must be a YAML list of mappings")
    return parsed


@dataclass
class Review:
    """Collects what is wrong with the entries, which does not stop the rest of the configuration."""

    context: PrometheusContext
    """With the version that the image has."""
    published: Callable[[], str] = str
    """Returns the configuration that the pods have now."""
    findings: dict[SpecFinding, None] = field(default_factory=dict)

    def error(self, entry: JsonMapping, type_: str, path: str, place: str) -> ConfigError | None:
        """Return why Prometheus would reject an entry, which is at `place` in the Secret of the field `path`."""
        error, unchecked = _verdict(dump_items([entry]), type_, self.context)
        if unchecked:
            message = f"{place}: {', '.join(unchecked[:5])} was not checked, because the version is too new"
            self.report(NOT_CHECKED, path, message, error=False)
        return error and ConfigError(error.code, f"{place}: {error.message}")

    def load(self, text: str, path: str) -> list[JsonDict]:
        """Return the entries of the field `path`. A plan may lack its Secret."""
        if text == NOT_READ:
            self.report(NOT_CHECKED, path, "its Secret was not checked; add it to the files", error=False)
        return load_entries(text, path)

    def report(self, reason: str, path: str, message: str, *, error: bool = True) -> None:
        """Record a finding about the field `path`."""
        self.findings[SpecFinding(reason, f"spec.{path}: {message}", f"spec.{path}", error)] = None


@lru_cache(maxsize=4096)
def _verdict(text: str, type_: str, context: PrometheusContext) -> tuple[ConfigError | None, Sequence[str]]:
    """Check the text that is published, in which merge keys and duplicates are already resolved."""
    format_ = Format("prometheus", context.version, raw_jobs.rules(context), context.variables | {"POD_NAME"})
    root = compose_yaml(text, "", LOADER)
    assert root is not None  # noqa: S101 - the text has one entry
    decoded = format_.decode(root.value[0], type_)
    return next(iter(decoded.faults.values()), None), decoded.unchecked


def alerting_entries(text: str, path: str, type_: str, review: Review) -> list[JsonDict]:
    """Return Alertmanagers or alert relabelings, or raise ConfigError: without one, alerts would go astray.

    One that is already published is only reported.
    """
    entries = review.load(text, path)
    for i, entry in enumerate(entries):
        if (error := review.error(entry, type_, path, f"entry {i}")) is not None:
            if textwrap.indent(dump_items([entry]), "  ") not in review.published():
                raise ConfigError.at(error.code, path, error.message)
            review.report(error.code, path, error.message)
    return entries


def additional_scrape_configs(
    text: str, taken: frozenset[str], context: PrometheusContext, path: str, review: Review
) -> list[JsonDict]:
    """Return the additional scrape jobs, with sharding rules if there are several shards.

    An invalid job is replaced with its published version if that is valid, and is skipped otherwise.
    """
    jobs = review.load(text, path)
    names = set(taken)
    result = []
    for i, job in enumerate(jobs):
        name = job.get("job_name")
        if not isinstance(name, str) or not name:
            raise ConfigError.at("InvalidScrapeConfig", path, f"entry {i} has no job_name")
        if name in names:
            raise ConfigError.at("InvalidScrapeConfig", path, f"entry {i} has a duplicate job_name")
        names.add(name)
        if (error := review.error(job, _JOB, path, f"job {name[:100]!r}")) is None:
            result.append(job if context.shards == 1 else _sharded(job, context))
            continue
        previous = [old for old in _published_job(name, review.published()) if not review.error(old, _JOB, path, "")]
        outcome = "Its previous version stays in effect" if previous else "The job is skipped"
        review.report(error.code, path, f"{error.message}{'' if error.message.endswith('?') else '.'} {outcome}")
        result += previous
    if context.fallback_protocol is None:
        return result
    return [{**job, _FALLBACK: job.get(_FALLBACK) or context.fallback_protocol} for job in result]


def _published_job(name: str, config: str) -> list[JsonDict]:
    """Parse only the one entry, because the whole file can have megabytes."""
    line = re.compile(rf"^(?:- |  )job_name: {re.escape(scalar(name))}$", re.MULTILINE)
    entries = (found[0] for found in re.finditer(r"^- .*\n(?:  .*\n)*+", config, re.MULTILINE) if line.search(found[0]))
    try:
        return load_entries(next(entries, ""), "")
    except ConfigError:
        return []


def _sharded(job: JsonDict, context: PrometheusContext) -> JsonDict:
    steps = job.get("relabel_configs") or []
    return {**job, "relabel_configs": [*steps, *sharding.optional_steps(steps, context)]}
