"""The applications of the emergency pages, each with numbered items that a test writes and reads back."""

import json
import shutil
import time

import yaml

from deploy.install.waiting import State, eventually
from deploy.local import settings
from tests.e2e.es.conftest import Search
from tests.e2e.prom.conftest import GROUP, Server, account
from tests.e2e.prom.test_prom import ITSELF, STORAGE

V1 = "data.triad.dev/v1"
TIMEOUT_SECONDS = 480  # the operator reports a lost node after five minutes


def await_output(reader, command, text):
    """Repeat a command until it prints a text, as a user does while the operator notices a fault."""

    def printed():
        output = reader.run(f"{command} || true", quiet=True)
        return State(text in output, output)

    eventually(printed, TIMEOUT_SECONDS, f"{text} from `{command}`")


def node_of(reader, pod):
    return reader.run(f"kubectl get pod {pod} -o jsonpath='{{.spec.nodeName}}'", quiet=True)


def lose_disk(reader, instance, pod, pvc):
    """The volume's folder disappears and the pod is killed, so the next pod cannot mount it."""
    node = node_of(reader, pod)
    volume = reader.run(f"kubectl get pvc {pvc} -o jsonpath='{{.spec.volumeName}}'", quiet=True)
    (worker,) = (worker for worker in settings.workers(instance) if worker.name == node)
    shutil.rmtree(worker.folder / "volumes" / volume)
    reader.run(f"kubectl delete pod {pod} --grace-period=1")


def schedules(bucket):
    return [{"name": "yearly", "schedule": "@yearly", "destination": bucket.destination()}]


class Etcd:
    def __init__(self, reader, name):
        self.reader = reader
        self.name = name

    def create(self, **spec):
        spec = {"version": "3.6.16", "size": 3, "storage": {"size": "1Gi"}, **spec}
        manifest = {"apiVersion": V1, "kind": "EtcdCluster", "metadata": {"name": self.name}, "spec": spec}
        (self.reader.folder / "etcd.yaml").write_text(yaml.safe_dump(manifest))
        self.reader.run("kubectl apply -f etcd.yaml")
        self.wait()

    def wait(self):
        self.reader.run(f"kubectl wait etcdcluster/{self.name} --for=condition=Ready --timeout=10m")

    def write(self, numbers):
        script = "; ".join(f"etcdctl put item/{number} {number}" for number in numbers)
        self.reader.run(f"triad connect {self.name} -- sh -ec '{script}'", quiet=True)
        return set(numbers)

    def stored(self):
        self.reader.run(f"triad connect {self.name} -- etcdctl get item/ --prefix --print-value-only >values")
        return set(map(int, (self.reader.folder / "values").read_text().split()))


class Elasticsearch(Search):
    INDEX = "orders"

    def __init__(self, cluster, namespace):
        super().__init__(cluster, namespace, "search")

    def start(self, *node_sets, **spec):
        """Each node set has one node, on a worker of its own."""
        others = {"matchLabels": {"app.kubernetes.io/instance": self.name, "app.kubernetes.io/name": "elasticsearch"}}
        apart = {"labelSelector": others, "topologyKey": "kubernetes.io/hostname"}
        affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
        node = {
            "count": 1,
            "javaOptions": "-XX:TieredStopAtLevel=1",  # halves the CPU time of a start
            "resources": {"requests": {"memory": "512Mi", "cpu": "50m"}, "limits": {"memory": "1Gi"}},
            "podTemplate": {"spec": {"affinity": affinity}},
        }
        self.create(*(node | node_set for node_set in node_sets), **spec)

    def ask(self, method, path, body=None):
        return self.rest().ask(method, path, body, timeout=150)

    def create_index(self, index=INDEX, *, shards=1, replicas=0):
        self.ask("PUT", f"/{index}", {"settings": {"number_of_shards": shards, "number_of_replicas": replicas}})
        self.ask("GET", "/_cluster/health?wait_for_status=green&timeout=120s")

    def write(self, numbers, index=INDEX):
        for number in numbers:
            self.ask("PUT", f"/{index}/_doc/{number}", {"number": number})
        return set(numbers)

    def stored(self, index=INDEX):
        return self.rest().documents(index)


class Prometheus(Server):
    """It scrapes itself, and the items are the times of those scrapes."""

    def __init__(self, cluster, namespace, reader):
        super().__init__(cluster, namespace, "example")
        self.reader = reader

    def start(self):
        account(self.cluster, self.namespace)
        self.apply("PodMonitor", "itself", ITSELF)
        spec = {
            "serviceAccountName": "prometheus",
            "scrapeInterval": "1s",
            "podMonitorSelector": {},
            "storage": STORAGE,
        }
        manifest = {"apiVersion": GROUP, "kind": "Prometheus", "metadata": {"name": self.name}, "spec": spec}
        (self.reader.folder / "prometheus.yaml").write_text(json.dumps(manifest))
        self.reader.run("kubectl apply -f prometheus.yaml")
        self.wait()

    def write(self):
        """Wait for some new scrapes, and return them."""
        now = time.time()

        def new():
            return {scraped for scraped in self.stored() if scraped > now}

        eventually(lambda: State(len(new()) >= 5, "too few scrapes"), TIMEOUT_SECONDS, "new samples")
        return new()

    def stored(self, pod=None):
        return {scraped for series in self.query("up[1h]", pod) for scraped, _ in series["values"]}
