"""Check the Go templates in an Alertmanager's configuration and template files.

Most fields of a receiver, such as a title or a payload, are not checked. Alertmanager parses them only when it sends a
notification, so an error affects no other receiver.
"""

from __future__ import annotations

from common.sdk import Version
from prom_operator.config.alertmanager.compat import NEWEST_KNOWN, requirement
from prom_operator.config.gotemplate.parser import NEWEST_GO, template_error

FUNCTIONS_SINCE = {
    **dict.fromkeys(("toUpper", "toLower", "title", "join", "match", "safeHtml", "reReplaceAll"), (0, 0)),
    "stringSlice": (0, 21),
    "trimSpace": (0, 26),
    **dict.fromkeys(("date", "tz", "since", "humanizeDuration"), (0, 28)),
    **dict.fromkeys(("safeUrl", "urlUnescape", "toJson", "now", "base64encode", "base64decode"), (0, 29)),
    **dict.fromkeys(("list", "append", "dict"), (0, 32)),
    **dict.fromkeys(("toDate", "mustToDate", "routeLabels"), (0, 34)),
    "addDuration": (0, 35),
}  # fmt: skip
"""Source: Alertmanager, CHANGELOG.md. Functions that 0.28 lacks and whose release is unknown are listed for 0.29."""
_GO_SINCE = (((0, 30), NEWEST_GO), ((0, 28), (1, 23)), ((0, 0), (1, 19)))


def plain_template_error(text: str, version: Version) -> str | None:
    """Return why a template that may use only Go's own functions is invalid, or None."""
    return template_error(text, (), go=go_release(version))


class _AnyFunction:
    def __contains__(self, name: object) -> bool:
        return True


def notification_template_error(text: str, version: Version, file_name: str = "") -> str | None:
    """Return why a template that may use Alertmanager's functions is invalid, or None."""
    if version[:2] > NEWEST_KNOWN:
        return template_error(text, _AnyFunction(), name=file_name)
    later = {
        name: f"function {name} {requirement(since)}" for name, since in FUNCTIONS_SINCE.items() if version < since
    }
    return template_error(
        text, FUNCTIONS_SINCE.keys() - later.keys(), name=file_name, go=go_release(version), unavailable=later
    )


def go_release(version: Version) -> tuple[int, int]:
    """Return the Go release whose syntax of templates and regular expressions an official Alertmanager release has."""
    return next(go for since, go in _GO_SINCE if version >= since)
