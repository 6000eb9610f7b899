"""One resource of each operator in a namespace, with snapshot schedules."""

from deploy.install.empty_start import start_empty
from tests.integration.chart.commands import OPERATORS
from tests.support.denials import conditions
from tests.support.waiting import eventually

V1 = "data.triad.dev/v1"
DESTINATION = {"bucket": "backups", "endpoint": "http://127.0.0.1:1"}
SCHEDULES = [{"name": "yearly", "schedule": "@yearly", "destination": DESTINATION}]
NODE_SET = {"name": "all", "count": 1}
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
SPECS = {
    (V1, "EtcdCluster", "db"): {"size": 1, "version": "3.6.16", "snapshots": SCHEDULES},
    (V1, "ElasticsearchCluster", "logs"): {"version": "8.19.0", "nodeSets": [NODE_SET], "snapshots": SCHEDULES},
    ("monitoring.coreos.com/v1", "Prometheus", "main"): {
        "podMonitorSelector": {},
        "ruleSelector": {},
        "storage": STORAGE,
    },
}
PODS = {"db-0", "logs-es-all-0", "prometheus-main-0"}


class Applications:
    def __init__(self, release):
        release.install()
        release.start(*OPERATORS.values())
        self.release = release
        self.cluster = release.cluster
        self.namespace = release.create_namespace()
        release.wait_for("v1", "ServiceAccount", self.namespace, "default")

    def apply(self, *, start=True, **edits):
        """Apply the resources. `edits` has additional fields by the name of a resource."""
        for (api_version, kind, name), spec in SPECS.items():
            manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}}
            self.apply_manifest(manifest | {"spec": spec | edits.get(name, {})}, start=start)

    def apply_manifest(self, manifest, *, start=True):
        applied = self.cluster.apply(manifest, self.namespace)
        if start and "snapshots" in manifest["spec"]:  # no node runs the search for earlier backups
            start_empty(self.cluster, applied)

    def restrict(self, kind, **spec):
        self.cluster.apply(
            {"apiVersion": "v1", "kind": kind, "metadata": {"name": "team"}, "spec": spec}, self.namespace
        )
        if kind == "ResourceQuota":
            self.release.eventually(lambda: self.cluster.get("v1", kind, self.namespace, "team")["status"].get("hard"))

    def resources(self):
        return {name: self.cluster.get(version, kind, self.namespace, name) for version, kind, name in SPECS}

    def conditions(self, type_):
        return {name: conditions(found).get(type_, {}) for name, found in self.resources().items()}

    def await_failure(self, *texts):
        """Wait until each resource reports a failure with these texts, and return the messages."""

        def reported():
            messages = {name: found.get("message", "") for name, found in self.conditions("ReconcileFailed").items()}
            return all(text in message for text in texts for message in messages.values()) and messages

        return self.eventually(reported)

    def await_recovery(self):
        """The limit of 60 s is the documented one."""

        def recovered():
            accepted = all(found.get("status") == "True" for found in self.conditions("Accepted").values())
            return accepted and not any(self.conditions("ReconcileFailed").values()) and self.pods() >= PODS

        self.eventually(recovered)

    def pods(self):
        return {pod["metadata"]["name"] for pod in self.cluster.list_("v1", "Pod", self.namespace)}

    def events(self, reason):
        found = self.cluster.list_("events.k8s.io/v1", "Event", self.namespace)
        return {e["regarding"]["name"]: e["note"] for e in found if (e["reason"], e.get("action")) == (reason, "Act")}

    def eventually(self, check):
        return eventually(check, lambda: {name: conditions(found) for name, found in self.resources().items()}, 60)
