"""A copy from `triad restore --into` with real data: isolated, made a replacement, or removed."""

from dataclasses import replace

from common.workload.copies import COPY_OF
from deploy.demo.tour import EtcdTour, PrometheusTour
from deploy.install.waiting import State, eventually


def endpoints(cluster, namespace, service):
    slices = cluster.list_("discovery.k8s.io/v1", "EndpointSlice", namespace, f"kubernetes.io/service-name={service}")
    ready = (one for found in slices for one in found.get("endpoints") or () if one["conditions"].get("ready"))
    return {one["targetRef"]["name"] for one in ready}


def objects_of(cluster, copy):
    kinds = ("Pod", "PersistentVolumeClaim", "Secret", "ConfigMap", "Service")
    found = (one["metadata"]["name"] for kind in kinds for one in cluster.list_("v1", kind, copy.namespace))
    return [name for name in found if copy.name in name]


def await_removal(cluster, copy):
    eventually(lambda: State(not (left := objects_of(cluster, copy)), f"{left} remain"), 180, "the removal")


def test_a_prometheus_copy_only_answers_until_it_is_a_replacement(cluster, namespace, triad, bucket):
    tour = PrometheusTour(cluster, namespace)
    tour.create()
    tour.write()
    tour.snapshot(bucket.destination())
    original = tour.application
    copy = tour.copy
    assert f"{COPY_OF}-" in triad("restore", original.name, "--into", copy.name, "--yes").stdout
    tour.verify(copy)
    assert f"Copy of {original.name}" in triad("status", copy.name).stdout
    eventually(lambda: State(copy.first_pod in endpoints(cluster, namespace, f"prometheus-{copy.name}"), ""), 60)
    assert endpoints(cluster, namespace, "prometheus-operated") == {original.first_pod}
    assert copy.ask(copy.first_pod, 9090, "/api/v1/targets")["data"]["activeTargets"] == []
    assert copy.ask(copy.first_pod, 9090, "/api/v1/status/runtimeinfo")["data"]["storageRetention"] == "100y"

    cluster.patch(copy.api_version, copy.kind, namespace, copy.name, {"metadata": {"annotations": {COPY_OF: None}}})
    eventually(lambda: State(copy.first_pod in endpoints(cluster, namespace, "prometheus-operated"), ""), 180)
    tour.verify(copy)
    eventually(lambda: State(bool(copy.query("count_over_time(up[10s])")), "no scrape"), 120)
    assert "not the copy of a restore" in triad("delete-copy", copy.name, "--yes", code=1).stderr


def test_an_etcd_copy_is_removed_also_after_a_plain_delete(cluster, namespace, triad, bucket):
    tour = EtcdTour(cluster, namespace)
    tour.create(snapshots=[{"name": "yearly", "schedule": "@yearly", "destination": bucket.destination()}])
    tour.write()
    tour.snapshot(bucket.destination())
    second = replace(tour.copy, name="second")
    for copy in (tour.copy, second):
        triad("restore", tour.application.name, "--into", copy.name, "--yes")
        tour.verify(copy)
    assert len(cluster.list_("batch/v1", "CronJob", namespace)) == 1

    triad("delete-copy", tour.copy.name, "--yes")
    await_removal(cluster, tour.copy)
    cluster.delete(second.api_version, second.kind, namespace, second.name)
    assert f"triad delete-copy -n {namespace} second" in triad("doctor", "--no-jobs").stdout
    triad("delete-copy", second.name, "--yes")
    await_removal(cluster, second)
    assert not cluster.list_("data.triad.dev/v1", "EtcdRestore", namespace)
    tour.verify(tour.application)
