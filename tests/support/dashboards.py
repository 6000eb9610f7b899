"""Parse the panels and queries of the Grafana dashboards."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from deploy.install.kubeconfig import ROOT

FILES = sorted((ROOT / "deploy" / "monitoring" / "dashboards").glob("*.json"))
_VARIABLE = re.compile(r"\$\{?(\w+)\}?")


@dataclass(frozen=True)
class Panel:
    """A panel and its queries, with every dashboard variable set to match everything."""

    dashboard: str
    title: str
    position: dict[str, int]
    queries: tuple[str, ...]

    def __str__(self) -> str:
        return f"{self.dashboard}: {self.title}"


def panels() -> Iterator[Panel]:
    """Yield the panels of all dashboards."""
    for file in FILES:
        for panel in json.loads(file.read_text())["panels"]:
            queries = tuple(_VARIABLE.sub(".*", target["expr"]) for target in panel["targets"])
            yield Panel(file.stem, panel["title"], panel["gridPos"], queries)


def variables(value: Any) -> set[str]:
    """Return the names of the variables that a part of a dashboard refers to."""
    return set(_VARIABLE.findall(json.dumps(value)))
