"""The dashboards are well-formed and their queries parse. tests/e2e checks that the queries return data."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from common.workload.version import Version
from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.parser import parse
from tests.support.dashboards import FILES, Panel, panels, variables


@pytest.mark.parametrize("panel", list(panels()), ids=str)
def test_panel_queries_are_valid_promql(panel: Panel) -> None:
    for query in panel.queries:
        parse(query, Dialect(Version(2, 42, 0)))


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_dashboard_has_valid_variables_ids_and_layout(file: Path) -> None:
    dashboard = json.loads(file.read_text())
    assert variables(dashboard["panels"]) <= {variable["name"] for variable in dashboard["templating"]["list"]}
    assert len({panel["id"] for panel in dashboard["panels"]}) == len(dashboard["panels"])
    positions = [panel["gridPos"] for panel in dashboard["panels"]]
    covered = [
        (x, y) for p in positions for x in range(p["x"], p["x"] + p["w"]) for y in range(p["y"], p["y"] + p["h"])
    ]
    assert len(set(covered)) == len(covered), "two panels overlap"
    assert max(x for x, _ in covered) < 24, "Grafana has 24 columns"
