"""Reading the record of a Helm release."""

import pytest

from common.helm.record import UnreadableRecord, decode_record, newest_record
from tests.support.helm_records import record_data


def test_each_object_has_its_subchart():
    data = record_data(
        "shop",
        ("shop", "Deployment", "web"),
        ("shop/charts/search", "StatefulSet", "nodes"),
        ("shop/charts/search/charts/kibana", "Deployment", "kibana"),
        ("shop/charts/search-ui", "Deployment", "ui"),
    )
    record = decode_record(data)
    assert record.find("Deployment", "kibana").subchart == "search.kibana"
    assert record.find("Service", "web") is None
    assert [found.name for found in record.objects_of("search")] == ["nodes", "kibana"]
    assert record.objects_of("") == record.objects


@pytest.mark.parametrize("data", [{}, {"release": b"a"}, record_data(7), record_data("shop", ("shop", "[", "web"))])
def test_a_damaged_record_is_reported(data):
    with pytest.raises(UnreadableRecord):
        decode_record(data)


@pytest.mark.parametrize(("status", "expected"), [("deployed", "v10"), ("failed", "v10"), ("uninstalled", None)])
def test_the_newest_revision_counts(status, expected):
    secrets = {"v10": {"version": "10", "status": status}, "v9": {"version": "9", "status": "deployed"}, "other": {}}
    assert newest_record(secrets) == expected
