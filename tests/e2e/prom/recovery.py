"""A Prometheus that a GitOps tool applies with its schedule, and a client that does not wait for its recovery."""

import itertools
import json
import threading
from collections import defaultdict
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlencode

from deploy.install.waiting import State, eventually
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.prom.conftest import GROUP, PORT, Server, account
from tests.e2e.prom.test_prom import STORAGE
from tests.e2e.prom.test_snapshots import V1
from tests.e2e.recreation.test_lost_namespace import lose_namespace

SCHEDULE = "nightly"
JOB_SECONDS = 240


class Recoverable(Server):
    def __init__(self, cluster, namespace, bucket, kubectl):
        super().__init__(cluster, namespace)
        self.bucket = bucket
        self.kubectl = kubectl
        self.spec = {"storage": STORAGE, "enableRemoteWriteReceiver": True}
        self.spec |= {"serviceAccountName": "prometheus", "serviceMonitorSelector": {}, "replicas": 1, "shards": 1}
        self.schedule = {"prometheusName": self.name, "schedule": "@yearly", "destination": bucket.destination()}
        self._numbers = itertools.count()

    def deploy(self, **spec):
        self.spec |= spec
        account(self.cluster, self.namespace)
        self.bucket.give_access(self.cluster, self.namespace)
        metadata = {"name": self.name, "annotations": {"triad.dev/restore-from": "optional"}}
        for manifest in (
            {"apiVersion": V1, "kind": "PrometheusSnapshot", "metadata": {"name": SCHEDULE}, "spec": self.schedule},
            {"apiVersion": GROUP, "kind": "Prometheus", "metadata": metadata, "spec": self.spec},
        ):
            self.cluster.apply(manifest, self.namespace)
        eventually(lambda: self.ready(self.spec["replicas"] * self.spec["shards"]), 420, "the pods")

    def write(self):
        """Write one sample to every pod, and return its value."""
        number = next(self._numbers)
        sample = request_body(number, "item")
        for pod in self.pods():
            assert _write(pod, sample)
        return number

    def stored(self, pod=None):
        return _values(self.query("item[1h]", pod))

    def await_cron_job(self, name, *texts):
        def state():
            found = self.cluster.get("batch/v1", "CronJob", self.namespace, name)
            usable = found is not None and not found["spec"]["suspend"]
            return State(usable and all(text in json.dumps(found["spec"]) for text in texts), str(found))

        eventually(state, 120, f"CronJob {name}")

    def run(self, *cron_jobs):
        """Start the CronJobs together, and return whether each Job has succeeded."""
        jobs = {f"manual-{next(self._numbers)}": cron_job for cron_job in cron_jobs}
        for cron_job in cron_jobs:
            self.await_cron_job(cron_job)
        for job, cron_job in jobs.items():
            self.kubectl("create", "job", job, f"--from=cronjob/{cron_job}", "-n", self.namespace)
        ends = {}

        def state():
            for job in jobs.keys() - ends.keys():
                conditions = self.cluster.get("batch/v1", "Job", self.namespace, job)["status"].get("conditions", ())
                for condition in conditions:
                    if condition["type"] in ("Complete", "Failed"):
                        ends[job] = condition["type"]
            return State(len(ends) == len(jobs), str(ends))

        eventually(state, JOB_SECONDS, f"the Jobs of {cron_jobs}")
        return [ends[job] == "Complete" for job in jobs]

    def await_condition(self, type_, reason):
        """Wait for a condition of the server or of its schedule."""

        def state():
            resources = (self.resource(), self.cluster.get(V1, "PrometheusSnapshot", self.namespace, SCHEDULE))
            found = [c for one in resources for c in one["status"]["conditions"] if c["type"] == type_]
            return State([c["reason"] for c in found] == [reason], str(found))

        eventually(state, 120, f"{type_} to be {reason}")

    def lose_disk(self, pod):
        """The finished pods of snapshot Jobs would keep the PVC."""
        pvc = f"prometheus-{self.name}-db-{pod}"
        old = self.cluster.get("v1", "PersistentVolumeClaim", self.namespace, pvc)["metadata"]["uid"]
        self.kubectl("delete", "jobs", "--all", "-n", self.namespace)
        self.cluster.delete("v1", "PersistentVolumeClaim", self.namespace, pvc)
        self.cluster.delete("v1", "Pod", self.namespace, pod)

        def replaced():
            found = self.cluster.get("v1", "PersistentVolumeClaim", self.namespace, pvc)
            return State(found is not None and found["metadata"]["uid"] != old, str(found))

        eventually(replaced, 240, "a new PVC")
        self.wait(self.spec["replicas"])

    def recover(self, expected, **spec):
        """Lose the namespace, and apply the manifests again under load. Return the status of the restore."""
        lose_namespace(self)
        with self._client(expected):
            self.deploy(**spec)
        (restore,) = self.cluster.list_(V1, "PrometheusRestore", self.namespace)
        return restore["status"]

    @contextmanager
    def _client(self, expected):
        """Query and write to each pod of the first shard as soon as it has an address, even if it is not ready."""
        answers = []
        acknowledged = defaultdict(set)
        over = threading.Event()

        def retry():
            while not over.wait(0.2):
                number = next(self._numbers)
                for pod in (pod for pod in self.pods() if "-shard-" not in pod["metadata"]["name"]):
                    status, body = _request(pod, "GET", f"/api/v1/query?{urlencode({'query': 'item[1h]'})}")
                    if status == 200:
                        answers.append(_values(json.loads(body)["data"]["result"]))
                    if _write(pod, request_body(number, "item")):
                        acknowledged[pod["metadata"]["name"]].add(number)

        thread = threading.Thread(target=retry)
        thread.start()
        try:
            yield
            eventually(lambda: State(len(answers) >= 10 and len(acknowledged) == self.spec["replicas"], "idle"), 60)
        finally:
            over.set()
            thread.join()
        assert [expected - answer for answer in answers if not expected <= answer] == []
        for pod, numbers in acknowledged.items():
            assert expected | numbers <= self.stored(pod)


def _values(result):
    return {int(value) for series in result for _, value in series["values"]}


def _write(pod, sample):
    return _request(pod, "POST", "/api/v1/write", sample)[0] == 204


def _request(pod, method, path, body=None):
    if address := pod["status"].get("podIP"):
        with suppress(OSError, HTTPException), closing(HTTPConnection(address, PORT, timeout=5)) as connection:
            connection.request(method, path, body, HEADERS if body else {})
            response = connection.getresponse()
            return response.status, response.read()
    return None, b""
