"""The commands of docs/quickstart.md as they are written, from `make demo` to `make cluster-down`."""

import json
import os
import re

import pytest

from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from deploy.local import settings
from tests.manual.reader import Reader

pytestmark = pytest.mark.timeout(3000)  # the demo builds its own programs and images

CONTAINERS = "kubectl get pods -o jsonpath='{.items[*].status.containerStatuses[*].containerID}'"


def test_quickstart(tmp_path):
    assert not settings.find(settings.instance_name()), "A cluster is already running. Run `make quickstart-test`."
    reader = Reader("quickstart.md", os.environ, ROOT)

    demo = reader.follow("Run the demo")
    reader.run(re.search(r"^  (export .*)", demo, re.M)[1])
    explored = reader.follow("Explore the result")
    assert {"etcd/config", "es/search", "prometheus/metrics"} <= set(explored.split())
    assert re.search(r"Normal +\w+ +EtcdCluster/config", explored)

    reader.folder = tmp_path
    (manifest,) = reader.find("Create an etcd cluster", language="yaml")
    (tmp_path / "cluster.yaml").write_text(manifest.text)
    created = reader.follow("Create an etcd cluster")
    assert "Plan: 1 to create" in created
    assert created.count(", started, example-") == 3
    reader.run("triad connect example -- etcdctl put greeting hello")

    def has_five_voters():
        members = reader.run("triad connect example -- etcdctl member list", quiet=True)
        return State(len(re.findall(r", started, .*, false$", members, re.M)) == 5, members)

    reader.follow("Scale it")
    eventually(has_five_voters, 180, "five members")
    reader.run("kubectl wait pod/example-4 --for=condition=Ready --timeout=5m")

    containers = reader.run(CONTAINERS)
    assert len(re.findall(r"^example-\d +1/1 +Running", reader.follow("Stop the operator"), re.M)) == 5
    reader.run("kubectl -n triad-system rollout status deployment etcd-operator --timeout=5m")
    assert reader.run(CONTAINERS) == containers
    assert json.loads(reader.run("triad connect example -- etcdctl get greeting -w json"))["count"] == 1

    reader.folder = ROOT
    reader.follow("Clean up")
    assert not settings.find(settings.instance_name())
    assert reader.skipped() == []
