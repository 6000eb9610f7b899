"""Load raw configuration from the Secrets that the `additional*` fields of a Prometheus reference."""

from __future__ import annotations

import re
from typing import Any

import yaml

from common.workload.yaml_loader import Loader
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import sharding
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.references import NOT_READ
from prom_operator.config.yaml_text import PlainScalar, load_yaml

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


def load_entries(text: str, path: str) -> list[dict[str, Any]]:
    """Parse a YAML list of mappings, or raise ConfigError. The list is empty if the Secret was not read."""
    parsed = None if text == NOT_READ else load_yaml(text, path, _VerbatimLoader)
    if parsed is None:
        return []
    if not isinstance(parsed, list) or not all(isinstance(item, dict) for item in parsed):
        raise ConfigError("InvalidYAML", f"{path}: must be a YAML list of mappings")
    return parsed


def additional_scrape_configs(
    text: str, taken: frozenset[str], context: PrometheusContext, path: str
) -> list[dict[str, Any]]:
    """Return the additional scrape jobs, with sharding rules if there are several shards."""
    jobs = load_entries(text, path)
    names = [job.get("job_name") for job in jobs]
    for i, name in enumerate(names):
        if not isinstance(name, str) or not name:
            raise ConfigError("InvalidScrapeConfig", f"{path}: entry {i} has no job_name")
        if name in taken or name in names[:i]:
            raise ConfigError("InvalidScrapeConfig", f"{path}: entry {i} has a duplicate job_name")
    return jobs if context.shards == 1 else [_sharded(job, context, path) for job in jobs]


def _sharded(job: dict[str, Any], context: PrometheusContext, path: str) -> dict[str, Any]:
    steps = job.get("relabel_configs") or []
    if not isinstance(steps, list) or not all(isinstance(step, dict) for step in steps):
        raise ConfigError(
            "InvalidScrapeConfig", f"{path}: relabel_configs of {job['job_name']!r} must be a list of mappings"
        )
    return {**job, "relabel_configs": [*steps, *sharding.optional_steps(steps, context)]}
