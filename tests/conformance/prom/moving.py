"""A server whose volumes move. After each tick, every sample must be on some volume, and in the pod that scraped it."""

from contextlib import contextmanager
from dataclasses import replace

from common.cli.features.application import RESTARTED_AT
from common.kube.resource import JOB, PVC, STATEFUL_SET
from common.sdk import BaseResult
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, is_terminating, merged, name_of
from common.workload.move_record import ANNOTATION as MOVES_ANNOTATION
from prom_operator.server.volumes.move_observation import RECORD_ANNOTATION
from tests.conformance.interruptions import Interruptions
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.jobs import encoded, failure
from tests.support.prom.deployed import SPECS, storage

OLD = ("1Gi", "standard")
NEW = ("512Mi", "fast")
START_SECONDS = 0.0
"""Each wait costs reconciles."""
COPY_SECONDS = 4.0


class MovingServer(Prometheus):
    """Any kind of server, without snapshots. No replica copies from another."""

    def __init__(self, kubernetes, kind, spec):
        super().__init__(kubernetes)
        self._kind = kind
        self._spec = spec
        self.interruptions = Interruptions()
        self.job_failures = {}
        """The reason with which the Jobs of a move fail, by their task: check, copy or restore."""
        self.full_pods = set()
        """The UIDs of the pods whose writes fail."""
        self.most_down = 0
        """The highest number of replicas that were down at the same time."""

    def manifest(self):
        spec = {**SPECS[self._kind], "replicas": 1, "storage": storage(*OLD), **self._spec}
        version = "v1alpha1" if self._kind == "PrometheusAgent" else "v1"
        return {
            "apiVersion": f"monitoring.coreos.com/{version}",
            "kind": self._kind,
            "metadata": {"name": "db"},
            "spec": spec,
        }

    def operator(self):
        return self.interruptions.wrap(super().operator())

    def remedy(self, user):
        """The operator must converge without help."""
        return False

    def start_seconds(self, pod):
        return START_SECONDS

    def mismatches(self):
        if len(self.members()) != self.replicas:
            yield f"there are {len(self.members())} pods"
        for pod in self.members():
            if self.user.get("restart") != at(pod.manifest, "metadata", "annotations", RESTARTED_AT):
                yield f"{pod.name} has not been restarted"

    @property
    def replicas(self):
        return self.user.get("size") * (self.user.get("shards") or 1)

    def server_metrics(self, pod):
        attempts = self.kubernetes.now
        failures = attempts if pod.uid in self.full_pods else 0
        counters = {
            "prometheus_tsdb_wal_writes_failed_total": failures,
            "prometheus_tsdb_wal_page_flushes_total": attempts,
            "alertmanager_silences_maintenance_errors_total": failures,
            "alertmanager_silences_maintenance_total": attempts,
        }
        return "".join(f"{name} {value:.0f}\n" for name, value in counters.items()).encode()

    def run_job(self, pod):
        return self._copy(pod) if pod.container["name"] == "copy-volume" else super().run_job(pod)

    def _copy(self, pod):
        """The target is incomplete until the Job has succeeded."""
        task = pod.labels["job-name"].split("-")[-2]
        samples = pod.volumes["source"].data
        pod.volumes["target"].data = None
        yield COPY_SECONDS
        if reason := self.job_failures.get(task):
            raise failure(reason, code=2)
        if task != "check":
            pod.volumes["target"].data = samples
        return encoded(BaseResult())

    def tick(self):
        volumes = filter(None, (self.kubernetes.volumes.of(name_of(pvc)) for pvc in self.api.all(PVC)))
        stored = [volume.data for volume in volumes]
        for name, samples in self.scraped.items():
            assert samples in stored, f"the samples of {name} are lost"
        running = [pod for pod in self.members() if pod.running]
        for pod in running:
            assert pod.volume.data == self.scraped.get(pod.name, set()), f"{pod.name} runs without some of its samples"
        self.most_down = max(self.most_down, len(self.scraped) - len(running))

    def write(self, value):
        """Each replica has its own samples, so that the volume of one cannot stand in for that of another."""
        ready = [pod for pod in self.members() if pod.ready]
        for pod in ready:
            pod.volume.data |= {(pod.name, value)}
            self.scraped[pod.name].add((pod.name, value))
        return bool(ready)

    def read(self):
        """`tick` has compared the samples."""
        return self.acknowledged if any(pod.ready for pod in self.members()) else None


class Server:
    """What a test does to a MovingServer, and what it sees of it."""

    def __init__(self, scenario):
        self.scenario = scenario
        self.adapter = scenario.adapter
        self.api = scenario.kubernetes.api
        self.user = scenario.user
        self.pod = self.adapter.members()[-1].name
        """The replica that moves first in a healthy server with one shard."""
        (self.pvc,) = map(name_of, self.adapter.pvcs_of(self.adapter.members()[-1]))
        self.staging = f"{self.pvc}-staging"

    def move_to(self, volume, **fields):
        """Edit the size, the class and further fields of the PVC template."""
        patch = {"spec": {"storage": storage(*volume, **fields)}}
        action = replace(self.scenario.actions["move"], request=lambda user: user.edit(patch))
        self.scenario.actions = {**self.scenario.actions, "move": action}
        self.scenario.request("move")

    @contextmanager
    def stopped_when(self, condition):
        """Keep the operator stopped during the block, from the first write after which the condition holds."""
        self.adapter.interruptions.stop_when(condition)
        yield
        self.adapter.interruptions.resume()

    def stopped_in(self, phase):
        return self.stopped_when(lambda: self.is_in(phase))

    def stopped_without_old_pvc(self):
        return self.stopped_when(lambda: self.api.get(PVC, self.pvc) is None)

    def is_in(self, phase):
        record = at(self.api.get(PVC, self.staging), "metadata", "annotations", RECORD_ANNOTATION)
        return f'"{phase}"' in (record or "")

    def is_deleting_stateful_set(self):
        return any(map(is_terminating, self.api.all(STATEFUL_SET)))

    def condition(self, type_):
        return condition_of(self.user.cluster, type_)

    def volumes(self):
        specs = (pvc["spec"] for pvc in sorted(self.api.all(PVC), key=name_of))
        return [(spec["resources"]["requests"]["storage"], spec["storageClassName"]) for spec in specs]

    def running(self):
        return [pod.name for pod in self.adapter.members() if pod.running]

    def jobs(self):
        return list(map(name_of, self.api.all(JOB)))

    def retry_job(self):
        self.adapter.job_failures.clear()
        self.api.delete(JOB, *self.jobs())

    def assert_settles_on(self, volume):
        self.scenario.settle()
        assert self.volumes() == [volume] * self.adapter.replicas
        assert self.jobs() == []
        assert MOVES_ANNOTATION not in self.user.cluster["metadata"].get("annotations", {})
        assert self.condition("Reconciled")["status"] == "True"


@contextmanager
def open_server(kind="Prometheus", **spec):
    """Start a ready server on OLD volumes. It has one replica by default."""
    with open_scenario(lambda kubernetes: MovingServer(kubernetes, kind, spec)) as scenario:
        scenario.adapter.interruptions.attach(scenario)
        scenario.user.apply(scenario.user.manifest, plan=False)
        assert scenario.wait(
            60, lambda: scenario.adapter.claims_ready(scenario.user.cluster) and scenario.adapter.scraped
        )
        yield Server(scenario)


def pod_using(pvc, labels):
    """Return the pod `other`, which is on a node."""
    spec = {
        "nodeName": "node-0",
        "restartPolicy": "Never",
        "containers": [{"name": "main", "image": "busybox"}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": pvc}}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "other", "labels": labels}, "spec": spec}


def recreate(api, deleted):
    """Create an object like one that has been deleted. A PVC gets a new volume."""
    return api.create(
        merged(deleted, {"metadata": {"uid": None, "resourceVersion": None}, "spec": {"volumeName": None}})
    )
