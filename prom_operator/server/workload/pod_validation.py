"""Refuse values that the CRDs accept, but with which a pod would not be created or would not start."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from common.sdk import Refused
from prom_operator.config.syntax import duration_ms, not_a_duration, parse_url
from prom_operator.server.observation import Workload

_PORT_NAME = re.compile(r"(?=.{1,15}\Z)(?=.*[a-z])[a-z0-9]+(?:-[a-z0-9]+)*")
_ROUTE_SYNTAX = re.compile(r"[\s*?#{}]")
"""Characters that end the path of a URL, or that the server's router reads as part of a pattern."""
_ADDRESS = re.compile(r"[0-9\[][^/]*:")


def refuse_port_name(observed: Workload, reserved: Collection[str] = ()) -> None:
    """Raise Refused if spec.portName is not valid in a pod, or is the name of one of the `reserved` ports."""
    spec = observed.spec
    if not spec.port_name or (spec.listen_local and spec.service_name):
        return
    if not _PORT_NAME.fullmatch(spec.port_name):
        advice = "use at most 15 lowercase letters, digits and '-', such as http-web"
        raise Refused.at("InvalidSpec", "spec.portName", f"{spec.port_name!r} is not a port name; {advice}")
    if spec.port_name in reserved:
        raise Refused.at(
            "InvalidSpec", "spec.portName", f"another port is named {spec.port_name}; use a name such as web"
        )


def refuse_route_prefix(observed: Workload) -> None:
    """Raise Refused if the server cannot serve under spec.routePrefix."""
    if found := _ROUTE_SYNTAX.search(observed.spec.route_prefix):
        raise Refused.at(
            "InvalidSpec", "spec.routePrefix", f"must not contain {found[0]!r}; use a path such as /monitoring"
        )


def refuse_url(path: str, url: str) -> None:
    """Raise Refused for a URL that Go cannot parse. One with a variable is known only in the pod."""
    if not url or "$(" in url:
        return
    if parse_url(url.replace(" ", "%20")) is None or _ADDRESS.match(url) or {url[0], url[-1]} & set("'\""):
        raise Refused.at("InvalidSpec", f"spec.{path}", f"{url!r} is not a URL such as https://example.com/monitoring")


def refuse_durations(durations: Mapping[str, str | None]) -> None:
    """Raise Refused for the first invalid duration. The keys are paths in the spec."""
    for path, text in durations.items():
        if text and duration_ms(text) is None:
            raise Refused.at("InvalidSpec", f"spec.{path}", not_a_duration(text))
