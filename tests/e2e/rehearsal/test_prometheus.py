"""Rehearsals of an upgrade from Prometheus 2 to 3."""

import json
import re
from collections import defaultdict

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import GROUP, Server, account
from tests.e2e.prom.test_prom import ITSELF, STORAGE
from tests.e2e.prom.test_snapshots import V1, ask_for, scraped_twice
from tests.e2e.rehearsal.harness import Original
from tests.support.storages import age_key

OLD = "v2.53.3"
NEW = "v3.14.0"
IMAGE = f"quay.io/prometheus/prometheus:{NEW}"
PATHS = {"/metrics", "/api/v2/alerts", "/write"}
REMOVED_FLAG = "storage.tsdb.allow-overlapping-blocks"


class Connected(Original):
    """A Prometheus that scrapes one web server, and sends its alerts and samples there."""

    def __init__(self, cluster, namespace, bucket, kubectl):
        super().__init__(cluster, namespace, bucket, (GROUP, "Prometheus"), (V1, "PrometheusRehearsal"))
        self.server = Server(cluster, namespace)
        self.kubectl = kubectl

    def apply(self, kind, name, **content):
        self.cluster.apply({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **content}, self.namespace)

    def deploy(self, destination=(), **spec):
        account(self.cluster, self.namespace)
        address = self._start_receiver()
        target = {"static_configs": [{"targets": [address]}]}
        additional = {"jobs": json.dumps([{"job_name": "receiver", **target}]), "alertmanagers": json.dumps([target])}
        self.apply("Secret", "additional", stringData=additional)
        self.server.apply("PodMonitor", "itself", ITSELF)
        group = {"name": "g", "rules": [{"alert": "Always", "expr": "vector(1)"}]}
        self.server.apply("PrometheusRule", "always", {"groups": [group]})
        self.server.create(
            version=OLD,
            storage=STORAGE,
            additionalScrapeConfigs={"name": "additional", "key": "jobs"},
            additionalAlertManagerConfigs={"name": "additional", "key": "alertmanagers"},
            remoteWrite=[{"url": f"http://{address}/write", "queueConfig": {"minBackoff": "5s"}}],
            rules={"alert": {"resendDelay": "2s"}},
            terminationGracePeriodSeconds=10,  # it would try to flush to the deleted receiver
            **spec,
        )
        self.server.wait()
        eventually(lambda: scraped_twice(self.server), 120)
        eventually(self.is_the_only_client, 120)
        request = {"prometheusName": "p", "destination": self.bucket.destination() | dict(destination)}
        return ask_for(self.server, "PrometheusSnapshot", "one", request)["snapshots"][0]["key"]

    def edited(self, **spec):
        spec = self.server.resource()["spec"] | spec
        return {"apiVersion": GROUP, "kind": "Prometheus", "metadata": {"name": "p"}, "spec": spec}

    def is_the_only_client(self):
        requests = defaultdict(set)
        log = self.kubectl("logs", "receiver", "-n", self.namespace)
        for address, path in re.findall(r"^([\d.]+):\d+: url:(\S+)", log, re.MULTILINE):
            requests[address].add(path)
        return State(requests == {self.server.pods()[0]["status"]["podIP"]: PATHS}, str(requests))

    def _start_receiver(self):
        security = {
            "runAsUser": 1000,
            "runAsNonRoot": True,
            "allowPrivilegeEscalation": False,
            "capabilities": {"drop": ["ALL"]},
            "seccompProfile": {"type": "RuntimeDefault"},
        }
        command = ["busybox", "httpd", "-f", "-vv", "-p", "0.0.0.0:8000", "-h", "/prometheus"]
        container = {"name": "httpd", "image": IMAGE, "command": command, "securityContext": security}
        self.apply("Pod", "receiver", spec={"containers": [container], "terminationGracePeriodSeconds": 1})

        def pod():
            return self.cluster.get("v1", "Pod", self.namespace, "receiver")

        eventually(lambda: State(pod_is_ready(pod()), "not ready"), 120, "the receiver")
        return f"{pod()['status']['podIP']}:8000"


@pytest.fixture
def original(cluster, namespace, bucket, kubectl, kubeconfig):
    make_images(kubeconfig, f"prometheus-{OLD.removeprefix('v')}")
    return Connected(cluster, namespace, bucket, kubectl)


def test_upgrade_passes(original):
    labels = {"role": "metrics"}
    original.apply("Service", "metrics", spec={"selector": labels, "ports": [{"port": 9090}]})
    key = original.deploy(podMetadata={"labels": labels}, updateStrategy={"type": "OnDelete"})
    script = 'promtool query instant "$PROMETHEUS_URL" "count_over_time(up[1h])" | busybox grep receiver'
    check = {"image": IMAGE, "command": ["sh", "-c", script]}
    template = original.edited(version=NEW, routePrefix="/prom")["spec"]

    status = original.run(lambda: original.create("r", prometheusName="p", template=template, check=check), kill=True)

    assert (status["phase"], status["fromVersion"], status["toVersion"]) == ("Succeeded", OLD, NEW)
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "Verifying", "Checking", "CleaningUp"]
    assert status["backup"] == key
    assert {step["result"] for step in status["steps"]} == {"Succeeded"}
    assert original.is_the_only_client().ready


def test_flag_that_only_the_new_version_refuses_fails(original, triad):
    original.apply("Secret", "age", stringData={"key.txt": age_key()})
    original.deploy({"clientEncryption": {"secretName": "age"}}, additionalArgs=[{"name": REMOVED_FLAG}])
    original.server.annotate({"triad.dev/accept-risks": "BreakingChanges"})  # or the copy would not try the flag

    status = original.rehearse(triad, original.edited(version=NEW), kill=True)

    assert status["phase"] == "Failed"
    assert f"unknown long flag '--{REMOVED_FLAG}'" in status["message"]
    assert status["killedIn"] == ["Pending", "Restoring", "Applying", "CleaningUp"]
    assert original.is_the_only_client().ready


def test_rule_that_the_new_version_would_silence_holds_the_upgrade(original, triad):
    server = original.server

    def apply_rule(matcher):
        rule = {"record": "slo:fast", "expr": f"sum(prometheus_http_request_duration_seconds_bucket{{{matcher}}})"}
        server.apply("PrometheusRule", "slo", {"groups": [{"name": "g", "rules": [rule]}]})

    def reason(type_):
        return next((c["reason"] for c in server.resource()["status"]["conditions"] if c["type"] == type_), "")

    apply_rule('le="1"')
    original.deploy()
    named = f"PrometheusRule {original.namespace}/slo"
    plan = triad("plan", "-f", "-", stdin=json.dumps(original.edited(version=NEW)), code=None)
    assert plan.returncode and named in " ".join((plan.stdout + plan.stderr).split())
    status = original.rehearse(triad, original.edited(version=NEW))
    assert status["phase"] == "Failed" and named in status["message"]

    server.edit(replicas=2)
    server.wait(2)
    before = {pod["metadata"]["uid"] for pod in server.pods()}
    server.edit(version=NEW)
    eventually(lambda: State(reason("Accepted") == "BreakingChanges", reason("Accepted")), 60)
    assert {pod["metadata"]["uid"] for pod in server.pods()} == before

    server.annotate({"triad.dev/accept-risks": "BreakingChanges"})
    eventually(lambda: State(reason("RolloutCompared") == "MonitoringLost", reason("RolloutCompared")), 300)
    assert server.pods()[0]["metadata"]["uid"] in before
    assert server.query("slo:fast", "prometheus-p-0")

    apply_rule(r'le=~"1(\\.0)?"')
    eventually(lambda: State(reason("RolloutCompared") == "ReplicasMatch", reason("RolloutCompared")), 300)
    eventually(lambda: State(before.isdisjoint(pod["metadata"]["uid"] for pod in server.pods()), "an old pod"), 120)
    server.wait(2)
