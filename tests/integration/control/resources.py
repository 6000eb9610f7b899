"""One resource named `db` of each operator."""

import uuid

import pytest

RESOURCES = {
    "etcd": ("data.triad.dev/v1", "EtcdCluster", {"size": 1, "version": "3.6.16"}),
    "es": (
        "data.triad.dev/v1",
        "ElasticsearchCluster",
        {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]},
    ),
    "prom": ("monitoring.coreos.com/v1", "Prometheus", {"serviceMonitorSelector": {}, "ruleSelector": {}}),
}
each_operator = pytest.mark.parametrize("operator", RESOURCES)


class Database:
    """The resource of one operator in a test's namespace."""

    def __init__(self, cluster, name, operator):
        self.cluster = cluster
        self.name = name
        self.api_version, self.kind, self._spec = RESOURCES[operator]

    def create_resource(self, **spec):
        resource = {"apiVersion": self.api_version, "kind": self.kind, "metadata": {"name": "db"}}
        return self.cluster.apply(resource | {"spec": self._spec | spec}, self.name)

    def reconcile(self):
        patch = {"metadata": {"annotations": {"reconcile": uuid.uuid4().hex}}}
        self.cluster.patch(self.api_version, self.kind, self.name, "db", patch)

    def status(self):
        return self.cluster.get(self.api_version, self.kind, self.name, "db").get("status", {})

    def condition(self, type_):
        return next((c for c in self.status().get("conditions", ()) if c["type"] == type_), {})

    def workloads(self):
        return self.cluster.list_("apps/v1", "StatefulSet", self.name)
