"""Validate the Go templates in alert labels and annotations. One syntax error invalidates the whole rule file.

Source: Prometheus, "Template reference" and CHANGELOG.md.
"""

from __future__ import annotations

from functools import lru_cache

from common.sdk import Version
from prom_operator.config.gotemplate import parser
from prom_operator.config.syntax import prometheus_go

_VARIABLES = ("$labels", "$externalLabels", "$externalURL", "$value")
_FUNCTIONS_SINCE = {
    **dict.fromkeys((
        "query", "first", "label", "value", "strvalue", "args", "reReplaceAll", "safeHtml", "match", "title", "toUpper",
        "toLower", "graphLink", "tableLink", "sortByLabel", "humanize", "humanize1024", "humanizeDuration",
        "humanizePercentage", "humanizeTimestamp", "pathPrefix", "externalURL",
    ), (0, 0)),
    "parseDuration": (2, 32), "stripPort": (2, 33), "stripDomain": (2, 36), "toTime": (2, 38), "now": (3, 6),
    "toDuration": (3, 6), "urlQueryEscape": (3, 8),
}  # fmt: skip


def template_error(text: str, version: Version, alert: str = "") -> str | None:
    """Return why this Prometheus version would reject a template of an alert, or None."""
    if "{{" not in text:
        return None
    functions, unavailable, go = _dialect(version)
    return parser.template_error(
        text, functions, variables=_VARIABLES, name=f"__alert_{alert}", go=go, unavailable=unavailable
    )


@lru_cache(maxsize=64)
def _dialect(version: Version) -> tuple[frozenset[str], dict[str, str], tuple[int, int]]:
    unavailable = {
        name: f"function {name} requires Prometheus {since[0]}.{since[1]} or later"
        for name, since in _FUNCTIONS_SINCE.items()
        if version < since
    }
    return frozenset(_FUNCTIONS_SINCE.keys() - unavailable.keys()), unavailable, prometheus_go(version)
