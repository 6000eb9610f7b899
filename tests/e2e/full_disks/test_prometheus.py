"""Prometheus on full volumes. Samples are pushed with remote write: its OTLP receiver acknowledges failed writes."""

from contextlib import closing
from http.client import HTTPConnection

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.full_disks import scenario
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.prom.conftest import GROUP, PORT, Server, account

PADDING_SERIES = 300  # so that each write needs new blocks in the write-ahead log


def storage(size):
    return {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}}}}


class PrometheusApplication(scenario.Application):
    """A write counts as acknowledged when every replica has acknowledged it."""

    api_version, kind, name = GROUP, "Prometheus", "p"
    errors = (OSError,)

    def __init__(self, cluster, namespace):
        super().__init__(cluster, namespace)
        self.pvcs = {f"prometheus-p-{n}": f"prometheus-p-db-prometheus-p-{n}" for n in range(2)}
        self.server = Server(cluster, namespace)
        account(cluster, namespace)
        self.server.create(replicas=2, storage=storage("300Mi"), enableRemoteWriteReceiver=True)
        self.server.wait(2)

    def write(self, number):
        body, failures = request_body(number, "item", *(f"padding_{n}" for n in range(PADDING_SERIES))), []
        addresses = {pod["metadata"]["name"]: pod["status"].get("podIP") for pod in self.server.pods()}
        for pod in self.pvcs:
            try:
                if not addresses.get(pod):
                    raise ConnectionError(pod)
                with closing(HTTPConnection(addresses[pod], PORT, timeout=5)) as connection:
                    connection.request("POST", "/api/v1/write", body, HEADERS)
                    if (status := connection.getresponse().status) != 204:
                        raise ConnectionError(status)
            except OSError as error:
                failures.append(error)
        if failures:
            raise failures[0]

    def stored(self):
        replicas = (self.server.query("item[1h]", pod) for pod in self.pvcs)
        return set.intersection(*({int(value) for one in found for _, value in one["values"]} for found in replicas))

    def expand(self):
        self.server.edit(storage=storage(scenario.LARGER))


@pytest.fixture
def application(cluster, namespace):
    return PrometheusApplication(cluster, namespace)


def test_one_prometheus_replica(application):
    scenario.one_volume_fills_until_a_file_is_deleted(application, "prometheus-p-1")
    assert all(application.try_write() for _ in range(5))
    assert application.conditions().get("AtRisk", {}).get("status") != "True"
    # A damaged write-ahead log shows only when it is read.
    application.cluster.delete("v1", "Pod", application.namespace, "prometheus-p-1")
    eventually(lambda: State(not application.try_write(), "writes succeed"), 60, "the pod to stop")
    application.recover()


def test_all_prometheus_replicas(application):
    scenario.all_volumes_fill_until_they_are_expanded(application)
