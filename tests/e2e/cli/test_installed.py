"""Every command against every application, installed outside the checkout as the documentation says."""

import json
import os
import re
import subprocess
import tarfile
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from deploy.demo.tour import ElasticsearchTour, EtcdTour, PrometheusTour
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import ENDPOINT, SECRET
from tests.support.servers import program

CLIENTS = {
    "etcd": (("etcdctl", "get", "tour/7", "--print-value-only"), "tour/7"),
    "elasticsearch": (("curl", "-sS", "{url}/tour/_count"), '"count":50'),
    "prometheus": (("curl", "-sS", "{url}/api/v1/query?query=up"), '"resultType":"vector"'),
}


@pytest.fixture
def triad(triad, workstation, scripts, kubeconfig, tmp_path):
    """`kubectl triad`, with etcdctl on the PATH."""
    etcd = program("etcd-3.6.16", "etcdctl").parent
    path = os.pathsep.join(map(str, (scripts, Path(kubeconfig).parent / "bin", etcd, os.environ["PATH"])))
    return replace(triad, program=(*workstation.enter, "kubectl", "triad"), folder=tmp_path, environment={"PATH": path})


def uids(application):
    return {pod["metadata"]["uid"] for pod in application.pods()}


@pytest.mark.parametrize("tour_type", [EtcdTour, PrometheusTour, ElasticsearchTour])
def test_every_command(triad, workstation, scripts, cluster, namespace, bucket, tmp_path, tour_type):
    tour = tour_type(cluster, namespace)
    application = tour.application
    name = tour.application.name
    assert "will be created" in triad("plan", "-f", tour.file).stdout
    tour.create()
    tour.write()
    pod = application.pods()[0]
    route = subprocess.run([*workstation.enter, "ip", "route", "get", pod["status"]["podIP"]], capture_output=True)
    assert b"unreachable" in route.stderr

    def ready():
        listed = replace(triad, program=(*workstation.enter, scripts / "triad"))("status").stdout
        return State(bool(re.search(rf"/{name} +Ready ", listed)), listed)

    eventually(ready, 120, "triad status")
    assert pod["metadata"]["name"] in triad("status", name).stdout
    assert "othing blocks" in triad("why", name).stdout
    client, answer = CLIENTS[application.label]
    assert answer in triad("connect", name, "--", *client).stdout
    (scaled,) = triad.json("plan", "-f", "-", stdin=yaml.safe_dump(tour.scaled_manifest()))["resources"]
    assert scaled["added"] and not scaled["restarts"] and not scaled["unknown"]

    triad("pause", name)
    eventually(lambda: State("Paused" in triad("status").stdout, "not paused"), 60, "the pause")
    triad("resume", name)
    before = uids(application)
    triad("restart", name, "--wait", timeout=600)
    assert len(uids(application) - before) == len(before)
    assert application.state().ready

    destination = ("--to", f"s3://{bucket.name}", "--endpoint", ENDPOINT, "--path-style", "--secret", SECRET)
    triad("backup", name, *destination)
    assert len(triad.json("backups", name)["snapshots"]) == 1
    assert bucket.name in triad("doctor", name).stdout
    triad("support-bundle", name, "--file", "support.tar.gz")
    with tarfile.open(tmp_path / "support.tar.gz") as archive:
        content = b"".join(archive.extractfile(member).read() for member in archive if member.isfile())
    assert pod["metadata"]["name"].encode() in content and bucket.keys[1].encode() not in content
    copy = json.dumps(tour.copy_manifest())
    triad("restore", name, "--into", tour.copy.name, "--yes", "-f", "-", stdin=copy, timeout=600)
    tour.verify(tour.copy)
