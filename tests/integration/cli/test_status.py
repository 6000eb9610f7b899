"""`status` and `why` with a real API server and controller manager. No operator runs: the tests write the statuses."""

import json
import os
import pty
import re
import signal
import termios
import threading
from contextlib import closing, contextmanager, suppress

import pytest

from common.cli.api import Api
from common.cli.clusters import parse_reference
from common.cli.status import watch
from common.kube.config import load_client_config
from tests.support.cli import Triad, samples
from tests.support.cli.imports import PACKAGES, operator_modules
from tests.support.relay import ApiServerRelay
from tests.support.waiting import eventually

ETCD = parse_reference("etcd/db")[0][0][1].resource
HOSTILE = "\x1b]0;title\x07[bold]x"
ESCAPED = r"\x1b]0;title\x07[bold]x"


@pytest.fixture
def report(cluster, namespace):
    """Returns a function that creates or updates a cluster with a status."""

    def write(kind, *conditions, name="db"):
        manifest = samples.manifest(kind, *conditions, name=name)
        status = manifest.pop("status")
        created = cluster.apply(manifest, namespace)
        path = parse_reference(f"{kind}/db")[0][0][1].resource.path(namespace, name, "status")
        cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")
        return created

    return write


def stateful_set(owner, replicas):
    name = owner["metadata"]["name"]
    key = f"{owner['kind']}.{owner['apiVersion'].partition('/')[0]}"
    labels = {"app.kubernetes.io/instance": name, "triad.dev/kind": key}
    reference = {
        "apiVersion": owner["apiVersion"],
        "kind": owner["kind"],
        "name": name,
        "uid": owner["metadata"]["uid"],
    }
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "etcd:v3.6.16"}]}}
    spec = {"replicas": replicas, "podManagementPolicy": "Parallel", "selector": {"matchLabels": labels}}
    metadata = {"name": name, "labels": labels, "ownerReferences": [reference]}
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": metadata,
        "spec": {**spec, "template": template},
    }


def mark_pod(cluster, namespace, name, ready):
    eventually(lambda: cluster.get("v1", "Pod", namespace, name))
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
    path = cluster.path("v1", "Pod", namespace, name) + "/status"
    cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")


@contextmanager
def watching(triad, *arguments, terminal=False):
    """Yields a function that waits for a pattern in the output that follows the previous match."""
    ours, theirs = pty.openpty() if terminal else os.pipe()
    if terminal:
        termios.tcsetwinsize(theirs, (40, 200))
    output = bytearray()

    def read():
        with open(ours, "rb", buffering=0) as stream, suppress(OSError):
            while chunk := stream.read(1 << 16):
                output.extend(chunk)

    def expect(pattern):
        found = eventually(lambda: re.search(pattern.encode(), bytes(output)), lambda: bytes(output))
        del output[: found.end()]
        return found.string[: found.end()].decode()

    with triad.start("status", "--watch", *arguments, stdout=theirs, stderr=theirs) as process:
        os.close(theirs)
        threading.Thread(target=read, daemon=True).start()
        try:
            yield expect
        finally:
            process.send_signal(signal.SIGINT)
    assert process.returncode == 130


def test_list_has_every_kind_and_says_what_it_cannot_read(report, cluster, namespace, triad_as):
    report("etcd", f"Degraded=True Alarm {HOSTILE}")
    report("prometheus", name="metrics")
    legacy = {"apiVersion": "etcd.coreos.com/v1beta1", "kind": "Cluster", "metadata": {"name": "old"}}
    cluster.apply({**legacy, "spec": {"size": 3}}, namespace)
    viewer = triad_as("view")

    listed = viewer("status")
    rows = [line.split()[:3] for line in listed.stdout.splitlines()[1:]]
    assert rows == [
        ["etcd/db", "Degraded", "0/3"],
        ["prometheus/metrics", "Stale", "0/1"],
        ["etcd-v1beta1/old", "Stale", "0/3"],
    ]
    assert listed.stderr == "You may not list elasticsearchclusters.enterprises.upmc.com, so this is incomplete.\n"
    for output in (listed, viewer("status", "db", FORCE_COLOR="1"), viewer("why", "db")):
        assert ESCAPED in output.stdout
    assert "forbidden" in viewer("status", "-A", code=1).stderr
    light = {f"{package}{module}" for package in PACKAGES for module in ("", ".cli")}
    light |= {"etcd_operator.cli.status", "prom_operator.cli.status"}  # of the applications that have a row
    assert operator_modules("status", f"--kubeconfig={viewer.kubeconfig}") == light


def test_why_finds_the_quota_that_denies_the_pods(report, cluster, namespace, triad):
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "none"}, "spec": {"hard": {"pods": "0"}}}
    cluster.apply(quota, namespace)
    cluster.apply(stateful_set(report("etcd", "Progressing=True Creating"), 3), namespace)
    (cause,) = eventually(lambda: triad.json("why", "db")["causes"])
    assert (cause["objects"], cause["reason"]) == (["statefulset/db"], "FailedCreate")
    assert "quota: none" in cause["message"]

    snapshot = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdSnapshot", "metadata": {"name": "first"}}
    cluster.apply({**snapshot, "spec": {"clusterName": "db"}}, namespace)
    assert "check that the operator runs" in triad("why", "snapshot/first").stdout
    assert "Cannot find restore/first" in triad("why", "restore/first", code=1).stderr

    restore = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdRestore", "metadata": {"name": "undo"}}
    cluster.apply({**restore, "spec": {"clusterName": "db"}}, namespace)
    assert re.search(r"Restore: +undo\n", triad("status", "db").stdout)


def test_pods_adopted_from_prometheus_operator_are_members(report, cluster, namespace, triad):
    adopted = stateful_set(report("prometheus"), 1)
    labels = adopted["metadata"]["labels"]  # also those of the selector and the template
    del labels["triad.dev/kind"]
    labels |= {"app.kubernetes.io/name": "prometheus", "app.kubernetes.io/managed-by": "prometheus-operator"}
    cluster.apply(adopted, namespace)
    mark_pod(cluster, namespace, "db-0", ready=True)
    assert triad("why", "db").stdout == "prometheus/db is Ready. Nothing blocks it.\n"


def test_watch_prints_changes_and_survives_an_outage(report, cluster, namespace, triad, tmp_path):
    cluster.apply(stateful_set(report("prometheus"), 1), namespace)
    mark_pod(cluster, namespace, "db-0", ready=True)
    with ApiServerRelay(triad.kubeconfig) as relay, watching(Triad(relay.kubeconfig(tmp_path / "relayed"))) as expect:
        expect(r"prometheus/db +Ready +1/1")
        mark_pod(cluster, namespace, "db-0", ready=False)
        expect(r"prometheus/db +Stale +0/1 .* PodsContradictStatus")
        relay.disconnect()
        expect("API server is unreachable")
        cluster.delete("monitoring.coreos.com/v1", "Prometheus", namespace, "db")
        relay.reconnect()
        expect("Reconnected")
        report("es", "Available=False Red", "Degraded=True Red", name="search")
        expect("es/search +Unavailable")


def test_watch_redraws_a_terminal_and_streams_json(report, cluster, namespace, triad):
    report("etcd", "Degraded=True Alarm first")
    triad.environment["TERM"] = "xterm"
    with watching(triad, "db", terminal=True) as screen, watching(triad, "-o", "json") as stream:
        screen("first")
        stream("\n}\n")
        report("etcd", f"Degraded=True Alarm {HOSTILE}")
        assert "\x1b[2K" in screen(re.escape(ESCAPED))
        assert json.loads(stream("\n}\n"))["blockers"][0]["message"] == HOSTILE


def test_watch_resumes_after_its_timeout_and_relists_when_its_version_has_expired(
    report, namespace, triad, monkeypatch
):
    monkeypatch.setattr(watch, "WATCH_SECONDS", 1)
    requests = []

    class Late(watch.WatchingApi):
        def json(self, *arguments, **options):
            requests.append("list")
            return super().json(*arguments, **options)

        def lines(self, path, query, timeout=None):
            requests.append("watch")
            return super().lines(path, query | {"resourceVersion": "1"} if len(requests) == 2 else query, timeout)

    with closing(Late(Api(load_client_config(triad.kubeconfig), 10))) as api:
        assert api.get(ETCD, namespace, "late") is None
        eventually(lambda: len(requests) >= 5)
        report("etcd", name="late")
        eventually(lambda: api.get(ETCD, namespace, "late"))
        assert requests[:5] == ["list", "watch", "list", "watch", "watch"]
        assert not api.failing
