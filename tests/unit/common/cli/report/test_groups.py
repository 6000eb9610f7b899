"""The report of some clusters, and in groups."""

import msgspec
import pytest

from common.cli.doctor.survey import Survey
from common.cli.report.collect import collect
from common.cli.report.groups import grouped
from common.cli.report.page import render_page
from common.cli.report.text import report_lines
from common.cli.terminal import plain
from common.resources.class_record import ClassRecord, encode_record
from tests.support.cli.fleet import StoredObjects, fleet, report_of


def labeled_fleet():
    objects = fleet()
    ledger, catalog, flags, server = objects[:4]
    ledger["metadata"]["labels"] = flags["metadata"]["labels"] = {"team": "shop"}
    catalog["metadata"]["labels"] = {"team": "search"}
    record = encode_record(ClassRecord(name="gold", revision="1"))
    ledger["status"]["class"] = {"name": "gold", "record": record}
    server["status"]["conditions"].append({"type": "ClassRecorded", "status": "True", "message": record})
    return objects


@pytest.mark.parametrize(
    ("class_name", "names", "passes"), [("gold", ["main", "ledger"], True), ("", ["flags", "catalog"], False)]
)
def test_only_the_clusters_of_the_selected_class_decide(class_name, names, passes):
    report = collect(Survey(StoredObjects(labeled_fleet()), None), class_name)
    assert ([entry.name for entry in report.clusters], report.passes) == (names, passes)


@pytest.mark.parametrize(
    ("group_by", "order"),
    [
        ("label=team", ["Label team=shop", "flags", "ledger", "Label team=search", "catalog", "No label team", "main"]),
        ("class", ["No class", "flags", "catalog", "Class gold", "main", "ledger"]),
        ("namespace", ["Namespace sandbox", "flags", "Namespace search", "catalog", "Namespace monitoring", "main"]),
    ],
)
def test_the_group_with_the_worst_cluster_comes_first(group_by, order):
    report = grouped(report_of(labeled_fleet()), group_by)
    for text in "\n".join(map(plain, report_lines(report))), render_page(report).partition("<main>")[2]:
        positions = [text.index(word if " " in word else f"/{word}") for word in order]
        assert positions == sorted(positions)


def test_the_data_has_the_totals_of_each_group_and_the_group_of_each_cluster():
    data = msgspec.to_builtins(grouped(report_of(labeled_fleet()), "class"))
    assert data["groups"] == [
        {"name": "", "totals": {"Unprotected": 1, "Missed": 1}},
        {"name": "gold", "totals": {"BackedUp": 1, "Met": 1}},
    ]
    assert {field: data["clusters"][-1][field] for field in ("group", "class", "labels")} == {
        "group": "gold",
        "class": "gold",
        "labels": {"team": "shop"},
    }
