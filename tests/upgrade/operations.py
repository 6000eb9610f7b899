"""An encrypted stream, standbys, a hibernated cluster and an ElasticsearchConfig, as the release creates them."""

from dataclasses import replace

import pyrage

from deploy.demo.on_demand import API
from deploy.install.waiting import State
from tests.upgrade.scenario import NEVER_DUE, wait
from tests.upgrade.stream import Stream

KEY_SECRET = "backup-keys"
CONFIG = "shop"
TEMPLATES = {name: {"index_patterns": [f"{name}-*"]} for name in ("orders", "invoices")}


def has_condition(read, type_):
    """Whether a condition is true for the current spec of the resource that `read` returns."""
    resource = read()
    status = resource.get("status", {})
    is_current = status.get("observedGeneration") == resource["metadata"]["generation"]
    is_true = any((one["type"], one["status"]) == (type_, "True") for one in status.get("conditions", ()))
    return State(is_current and is_true, str(status))


class Operations:
    def __init__(self, scenario):
        self.scenario = scenario
        self.cluster = scenario.cluster
        self.namespace = scenario.namespace

    def create(self):
        bucket = self.scenario.bucket
        key = {"key.txt": str(pyrage.x25519.Identity.generate())}
        self._apply("v1", "Secret", KEY_SECRET, stringData=key)
        destination = bucket.destination("encrypted") | {"clientEncryption": {"secretName": KEY_SECRET}}
        schedule = {"name": "yearly", "schedule": NEVER_DUE, "continuous": True, "destination": destination}
        encrypted = self._create_etcd("encrypted", snapshots=[schedule])
        self.hibernated = self._create_etcd("hibernated", storage={"size": "1Gi", "whenDeleted": "Delete"})
        standby = self._create_etcd("standby", standby={"destination": bucket.destination("scheduled/etcd")})
        self.apply_config(TEMPLATES)

        for etcd in (encrypted, self.hibernated):
            wait(etcd.name, etcd.state)
            for key in self.scenario.applications["etcd"].keys("tour/"):
                etcd.put(key, key)
        self.hibernated.edit({"hibernated": True})
        # 53ca8b5c cannot follow an encrypted backup, so the upgrade has to repair this one.
        encrypted_standby = self._create_etcd("encrypted-standby", standby={"destination": destination})
        wait("the hibernation", has_condition, self.hibernated.resource, "Hibernated")
        wait("the standby", has_condition, standby.resource, "Ready")
        wait("the pod of the encrypted standby", lambda: State(bool(encrypted_standby.pods()), "no pod"))

        self.standbys = {"plain": standby, "encrypted": encrypted_standby}
        self.scenario.streams["encrypted"] = Stream(encrypted, destination)
        self.scenario.applications |= {etcd.name: etcd for etcd in (encrypted, standby, self.hibernated)}

    def config(self):
        return self.cluster.get(API, "ElasticsearchConfig", self.namespace, CONFIG)

    def apply_config(self, templates):
        spec = {
            "clusterName": self.scenario.applications["elasticsearch"].name,
            "clusterSettings": {"search.max_buckets": 20000},
            "indexTemplates": templates,
        }
        self._apply(API, "ElasticsearchConfig", CONFIG, spec=spec)
        wait("the ElasticsearchConfig", has_condition, self.config, "Ready")

    def _create_etcd(self, name, **spec):
        common = self.scenario.tours["etcd"].copy_manifest()["spec"]
        small = {"size": 1, "resources": {"requests": {"cpu": "10m", "memory": "64Mi"}}}
        self._apply(API, "EtcdCluster", name, spec=common | small | spec)
        return replace(self.scenario.applications["etcd"], name=name)

    def _apply(self, api_version, kind, name, **fields):
        manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}
        self.cluster.apply(manifest, self.namespace)
