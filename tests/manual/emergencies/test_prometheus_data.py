import json
import math
import re
from datetime import UTC, datetime

import pytest

from tests.manual.emergencies.applications import V1, Prometheus, await_output, node_of

PAGE = "emergencies/prometheus-data.md"
POD = "prometheus-example-0"
PVC = f"prometheus-example-db-{POD}"

pytestmark = pytest.mark.timeout(1500)


@pytest.fixture
def prometheus(cluster, namespace, reader, bucket):
    prometheus = Prometheus(cluster, namespace, reader)
    spec = {"prometheusName": "example", "schedule": "@yearly", "destination": bucket.destination()}
    cluster.apply(
        {"apiVersion": V1, "kind": "PrometheusSnapshot", "metadata": {"name": "nightly"}, "spec": spec}, namespace
    )
    prometheus.start()
    return prometheus


def run_schedule(reader, job):
    await_output(reader, "kubectl get cronjob nightly-snapshot-shard-0", " False ")
    reader.run(f"kubectl create job {job} --from=cronjob/nightly-snapshot-shard-0")
    reader.run(f"kubectl wait job/{job} --for=condition=Complete --timeout=10m")


def time_of(samples):
    return {"TIME": datetime.fromtimestamp(math.floor(max(samples)), UTC).strftime("%FT%TZ")}


def has_samples(output):
    return bool(json.loads(re.search(r'\{"status".*\}', output)[0])["data"]["result"])


def test_the_history_returns_after_a_machine_is_gone(reader, prometheus, workers):
    saved = prometheus.write()
    run_schedule(reader, "before")
    names = time_of(saved) | {"NODE": node_of(reader, POD)}
    workers.local("node", "power-off", names["NODE"])

    await_output(reader, "triad why prometheus/example", "VolumeNodeLost")
    reader.follow("Confirm it", block=0)
    for step in (1, 2, 3):
        reader.follow("Replace the volume", step, names=names)
    assert not has_samples(reader.follow("Confirm it", block=1, names=names))
    later = prometheus.write()
    run_schedule(reader, "after")
    await_output(reader, "triad why snapshot/nightly", "CoverageShrank")
    assert "docs/emergencies/prometheus-data.md" in reader.run("triad why snapshot/nightly")

    names["NAME"] = re.search(r"^(\S+) .* Complete ", reader.follow("Restore a snapshot", 1), re.M)[1]
    reader.follow("Restore a snapshot", 2, names=names)
    assert has_samples(reader.follow("Restore a snapshot", 3, names=names))
    assert prometheus.stored("prometheus-history-0") >= saved

    for step in (1, 2, 3):
        reader.follow("Put the history back into the server", step)
    assert has_samples(reader.follow("Check the result", 1, names=names))
    assert prometheus.stored() >= saved | later
    reader.follow("Check the result", 2)
    assert [
        pvc["metadata"]["name"] for pvc in prometheus.cluster.list_("v1", "PersistentVolumeClaim", prometheus.namespace)
    ] == [PVC]
    assert prometheus.write()


def test_every_command_of_the_page_has_run(skipped):
    assert skipped == []
