"""Validate the Go templates in alert labels and annotations. One syntax error invalidates the whole rule file.

Source: Prometheus, docs/configuration/template_reference.md and CHANGELOG.md.
"""

from __future__ import annotations

from functools import lru_cache

from common.workload.version import Version
from prom_operator.config.gotemplate import parser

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
_GO_SINCE = (((2, 55), (1, 23)), ((2, 47), (1, 21)), ((2, 35), (1, 18)), ((2, 26), (1, 16)), ((0, 0), (1, 15)))
"""The first official Prometheus release that was built with each Go release that changed the syntax."""


def template_error(text: str, version: Version, alert: str = "", go: tuple[int, int] | None = None) -> str | None:
    """Return why this Prometheus version would reject a template of an alert, or None.

    `go` is the Go release that built the server, if it is not the official build.
    """
    if "{{" not in text:
        return None
    functions, unavailable, official_go = _dialect(version)
    return parser.template_error(
        text, functions, variables=_VARIABLES, name=f"__alert_{alert}", go=go or official_go, unavailable=unavailable
    )


@lru_cache(maxsize=64)
def _dialect(version: Version) -> tuple[frozenset[str], dict[str, str], tuple[int, int]]:
    unavailable = {
        name: f"function {name} requires Prometheus {since[0]}.{since[1]} or later"
        for name, since in _FUNCTIONS_SINCE.items()
        if version < since
    }
    go = next(go for since, go in _GO_SINCE if version >= since)
    return frozenset(_FUNCTIONS_SINCE.keys() - unavailable.keys()), unavailable, go
