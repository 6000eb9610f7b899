"""The gauges that plans report."""

from common.control.metrics import ClusterMetrics


def test_an_application_gauge_is_exported_once_its_operator_adds_it():
    metrics = ClusterMetrics()
    metrics.update(("kind", "ns", "db"), {"snapshot_size_bytes": 1.0, "etcd_database_bytes": 2.0})
    assert [family.name for family in metrics.collect()] == ["triad_snapshot_size_bytes"]
    metrics.add_gauges({"etcd_database_bytes": "Database size."})
    assert [family.name for family in metrics.collect()] == ["triad_snapshot_size_bytes", "triad_etcd_database_bytes"]
