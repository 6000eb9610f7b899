"""Add the checked copies of the notification templates to an Alertmanager's configuration."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from common.sdk import SpecFinding, Version
from common.sdk.workload import decode_or
from prom_operator.alertmanager.observation import Observation
from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.config.alertmanager.generate import template_patterns, with_template_patterns
from prom_operator.config.alertmanager.template_files import find_matches, template_copies, template_errors
from prom_operator.config.errors import ConfigError
from prom_operator.config.packing import MAX_SECRET_BYTES, compress
from prom_operator.config.published import published_text
from prom_operator.config.strict.decode import NOT_CHECKED

_NOT_COPIED = (
    "The template files are valid, but an invalid edit would reach the pods, because the operator cannot copy them. "
    "Name their directories in `templates`, give them distinct names, and keep them below 900 KiB in total"
)


class CheckedTemplates(NamedTuple):
    """A configuration, and the template files to publish with it."""

    text: str
    copies: Mapping[str, bytes] = {}
    findings: tuple[SpecFinding, ...] = ()
    error: ConfigError | None = None
    """An invalid file that the published configuration already loads."""


def check_templates(observed: Observation, text: str, version: Version) -> CheckedTemplates:
    """Raise ConfigError for an invalid template, unless the pods already load it: that would protect nothing."""
    patterns = observed.template_patterns
    matches = [find_matches(pattern, observed.mounts, observed.values) for pattern in patterns]
    if (error := next(template_errors(matches, version), None)) is not None:
        if template_patterns(published_text(observed.generated, GENERATED_KEY)) != patterns or _has_copies(observed):
            raise error
        finding = SpecFinding(error.code, f"{error.message} (a pod that restarts will not start)")
        return CheckedTemplates(text, findings=(finding,), error=error)
    findings = tuple(
        _warning(f"templates[{i}] was not checked, because its files could not be read from a Secret or ConfigMap")
        for i, found in enumerate(matches)
        if found.unchecked
    )
    if _is_adopted(observed) or not any(found.complete or found.files for found in matches):
        return CheckedTemplates(text, findings=findings)
    if (copies := template_copies(matches, observed.mounts, observed.values)) is not None:
        rewritten = with_template_patterns(text, copies.patterns)
        if rewritten and len(compress(rewritten)) + sum(map(len, copies.files.values())) <= MAX_SECRET_BYTES:
            partly = any(found.files and not found.complete for found in matches)
            return CheckedTemplates(rewritten, copies.files, findings or ((_warning(_NOT_COPIED),) if partly else ()))
    return CheckedTemplates(text, findings=findings or (_warning(_NOT_COPIED),))


def _is_adopted(observed: Observation) -> bool:
    """The pods of prometheus-operator get no copies: a new key in the generated Secret would replace them."""
    return any(shard.adoption is not None for shard in observed.shards)


def _has_copies(observed: Observation) -> bool:
    return bool(decode_or(bytes(observed.generated), dict[str, object]()).keys() - {GENERATED_KEY})


def _warning(message: str) -> SpecFinding:
    return SpecFinding(NOT_CHECKED, message, error=False)
