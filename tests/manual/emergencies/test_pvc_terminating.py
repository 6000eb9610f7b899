"""Each application has one pod, so its data can come back only on the same volume."""

import pytest

from tests.manual.emergencies.applications import Elasticsearch, Etcd, Prometheus, await_output, schedules

PAGE = "emergencies/pvc-terminating.md"
KIND = "etcdclusters.data.triad.dev"

pytestmark = pytest.mark.timeout(1200)


def names(resource, stateful_set, pvc):
    """The replacements that the page's table asks for."""
    return {
        f"{KIND} db": resource,
        f"{KIND}/db": resource,
        "statefulset db": f"statefulset {stateful_set}",
        "data-db-0": pvc,
        "db-0": f"{stateful_set}-0",
        "db": resource,
    }


def rescue(reader, replaced, steps=range(1, 8)):
    pvc = replaced.get("data-db-0", "data-db-0")
    reader.run(f"kubectl delete pvc {pvc} --wait=false")
    await_output(reader, f"triad why {replaced.get('db', 'db')}", "PVCTerminating")
    confirmed = reader.follow("Confirm it", names=replaced)
    assert "docs/emergencies/pvc-terminating.md" in confirmed
    for step in steps:
        reader.follow("Rescue the volume", step, names=replaced)
    result = reader.follow("Check the result", names=replaced)
    assert "PVCTerminating" not in result
    assert [pvc, "Bound", reader.environment["PV"]] in [line.split()[:3] for line in result.splitlines()]


def test_etcd_keeps_its_volume(reader, bucket):
    etcd = Etcd(reader, "db")
    etcd.create(size=1, snapshots=schedules(bucket))
    written = etcd.write(range(10))
    rescue(reader, {})
    assert etcd.stored() == written


def test_elasticsearch_keeps_its_volume(reader, cluster, namespace, bucket):
    search = Elasticsearch(cluster, namespace)
    search.start({"name": "data"}, snapshots=schedules(bucket))
    search.create_index()
    written = search.write(range(10))
    rescue(reader, names("es/search", "search-es-data", "data-search-es-data-0"))
    assert search.stored() == written


def test_prometheus_keeps_its_volume(reader, cluster, namespace):
    prometheus = Prometheus(cluster, namespace, reader)
    prometheus.start()
    written = prometheus.write()
    replaced = names("prometheus/example", "prometheus-example", "prometheus-example-db-prometheus-example-0")
    replaced |= {"'{.status.phase}'=Paused": "'{.status.paused}'=true", "condition=Ready": "condition=Available"}
    rescue(reader, replaced, steps=(1, 3, 4, 5, 6, 7))
    assert prometheus.stored() >= written


def test_every_command_of_the_page_has_run(skipped):
    assert skipped == []
