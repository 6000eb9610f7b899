"""The fields of a PrometheusRule that are left out of its file because the version lacks them."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice

from msgspec.structs import replace

from common.resources.shapes import MAX_PATHS
from common.workload.version import Version
from prom_operator.api.rules import RuleGroup
from prom_operator.config.rule_files.generate import GROUP_FIELDS_SINCE, KEEP_FIRING_SINCE, SelectedRule

_ALL_SINCE = max(KEEP_FIRING_SINCE, *GROUP_FIELDS_SINCE.values())


def with_omitted_fields(rules: SelectedRule, version: Version | None) -> SelectedRule:
    """Return the rules with `ignored_fields` for a version of Prometheus, or for the one that Thanos embeds."""
    if version is None or version >= _ALL_SINCE:
        return rules
    found = (
        f"spec.groups[{index}].{path} (requires Prometheus {major}.{minor})"
        for index, group in enumerate(rules.spec.groups)
        for path, (major, minor) in _omitted(group, version)
    )
    omitted = tuple(islice(found, MAX_PATHS))
    return replace(rules, ignored_fields=(*rules.ignored_fields, *omitted)) if omitted else rules


def _omitted(group: RuleGroup, version: Version) -> Iterator[tuple[str, tuple[int, int]]]:
    yield from ((name, since) for name, since in GROUP_FIELDS_SINCE.items() if version < since and getattr(group, name))
    if version < KEEP_FIRING_SINCE:
        set_in = (index for index, rule in enumerate(group.rules) if rule.keep_firing_for)
        yield from ((f"rules[{index}].keep_firing_for", KEEP_FIRING_SINCE) for index in set_in)
