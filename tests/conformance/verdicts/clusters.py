"""A running cluster of each application, the way in which it spells the shared settings, and its verdict on an edit."""

import json
from contextlib import contextmanager
from typing import NamedTuple

from jsonschema import Draft7Validator

from common.control.verdict import RESIZED_IN_PLACE, reports_problem
from common.keys import user_keys
from common.kube.resource import SECRET, STORAGE_CLASS, resource_of
from common.resources.json_schema import json_schema
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.suite import create_cluster
from common.testing.conformance.user import ANNOTATIONS
from common.testing.kubernetes.admission import DEFAULT_CLASS
from common.testing.kubernetes.documents import at, copied, merged
from tests.conformance.es.adapter import NODE_SET
from tests.conformance.postgres.adapter import Postgres
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.prom.server import CLAIM
from tests.conformance.resizing import MeasuredElasticsearch, MeasuredEtcd
from tests.conformance.verdicts.plan_command import triad_plan
from tests.conformance.verdicts.pod_checks import enforce_pod_checks

REACTION_SECONDS = 30.0
EXISTING_SECRET = "settings"
"""Its only key is `user`."""

_SETTINGS = {
    "annotations": ANNOTATIONS,
    "labels": ("metadata", "labels"),
    "version": ("spec", "version"),
    "resources": ("spec", "resources"),
    "pod": ("spec", "podTemplate", "spec"),
    "container": ("spec", "podTemplate", "spec", "containers", 0),
    "storage-size": ("spec", "storage", "size"),
    "storage-class": ("spec", "storage", "storageClassName"),
    "max-size": ("spec", "storage", "maxSize"),
    "windows": ("spec", "maintenanceWindows"),
    "hibernated": ("spec", "hibernated"),
    "common-metadata": ("spec", "commonMetadata"),
    "schedule": ("spec", "snapshots", 0),
}
_IN_NODE_SET = ("resources", "pod", "container", "storage-size", "storage-class", "max-size")
_ELASTICSEARCH_SETTINGS = _SETTINGS | {name: (*NODE_SET, *_SETTINGS[name][1:]) for name in _IN_NODE_SET}
_PROMETHEUS_SETTINGS = _SETTINGS | {
    "pod": ("spec",),
    "container": ("spec", "containers", 0),
    "storage-size": (*CLAIM, "resources", "requests", "storage"),
    "storage-class": (*CLAIM, "storageClassName"),
    "max-size": (*ANNOTATIONS, user_keys.STORAGE_MAX_SIZE),
    "windows": (*ANNOTATIONS, user_keys.MAINTENANCE_WINDOWS),
    "hibernated": (*ANNOTATIONS, user_keys.HIBERNATED),
    "common-metadata": (*ANNOTATIONS, user_keys.COMMON_METADATA),
    "schedule": ("spec",),  # of the PrometheusSnapshot
}
APPLICATIONS = {
    "etcd": (MeasuredEtcd, _SETTINGS),
    "elasticsearch": (MeasuredElasticsearch, _ELASTICSEARCH_SETTINGS),
    "prometheus": (Prometheus, _PROMETHEUS_SETTINGS),
    "postgres": (Postgres, _SETTINGS),
}
"""By the name of the main container."""


class Finding(NamedTuple):
    reason: str
    message: str
    severity: str = ""
    """This and the field are only in `triad plan`."""
    field: str = ""


class Cluster:
    def __init__(self, name, scenario, settings):
        self.name = name
        self.settings = settings
        self.scenario = scenario
        self.api = scenario.kubernetes.api

    def is_annotation(self, setting):
        """Whether the value of an annotation stands in for a field."""
        return self.settings[setting][:-1] == ANNOTATIONS

    def edited(self, setting, value):
        """Return the manifest of the resource that has the setting, with the value merged into it."""
        manifest = copied(self._manifest(setting))
        *parents, last = self.settings[setting]
        parent = manifest
        for step in parents:
            if step == "containers":
                parent[step] = [{"name": self.name}]
            parent = parent[step] if isinstance(step, int) else parent.setdefault(step, {})
        if self.is_annotation(setting) and not isinstance(value, str):
            value = json.dumps(value)
        parent[last] = merged(at(parent, last), value)
        return manifest

    def _manifest(self, setting):
        if (self.name, setting) != ("prometheus", "schedule"):
            return self.scenario.user.manifest
        snapshot = self.api.require(self.scenario.adapter.application.snapshot, "db")
        return {name: snapshot[name] for name in ("apiVersion", "kind", "spec")} | {"metadata": {"name": "db"}}

    def passes_schema(self, manifest):
        """Whether a real API server would store the manifest. The fake has no schemas."""
        kinds = self.scenario.adapter.application.operator().kinds
        (kind,) = (kind for kind in kinds if kind.resource == resource_of(manifest))
        return Draft7Validator(json_schema(kind)).is_valid(manifest)

    def plan(self, manifest):
        """Return all that `triad plan` objects to."""
        output = triad_plan(self.scenario.adapter, manifest)
        found = list(output["findings"])
        blockers = []
        for resource in output["resources"]:
            found += filter(None, (resource["rejection"], *resource["findings"]))
            blockers += filter(None, [resource["blocked"]])
        return [
            *(Finding(one["reason"], one["message"], _severity(one), one["field"]) for one in found),
            *(Finding(one["code"], one["message"], "blocked", one.get("field", "")) for one in blockers),
        ]

    def apply(self, manifest):
        """Return the problems that the conditions report once the operator has seen the edit."""
        resource = resource_of(manifest)
        self.api.patch(resource, "db", manifest)
        self.scenario.wait(REACTION_SECONDS)
        conditions = self.api.require(resource, "db")["status"]["conditions"]
        return [Finding(one["reason"], one["message"]) for one in conditions if _is_problem(one)]

    def pod_uids(self):
        return {pod.uid for pod in self.scenario.adapter.members() if pod.ready}


def _severity(finding):
    """A rejection has no `error`."""
    return "error" if finding.get("error", True) else "warning"


def _is_problem(condition):
    if condition["type"] == RESIZED_IN_PLACE:  # `triad plan` lists the restarts instead
        return False
    is_rejection = (condition["type"], condition["status"]) == ("Accepted", "False")
    return is_rejection or reports_problem(condition["type"], condition["status"], condition["reason"])


@contextmanager
def running_cluster(name):
    adapter, settings = APPLICATIONS[name]
    with open_scenario(adapter) as scenario:
        scenario.kubernetes.api.create({"metadata": {"name": EXISTING_SECRET}, "stringData": {"user": "a"}}, SECRET)
        scenario.kubernetes.api.patch(STORAGE_CLASS, DEFAULT_CLASS, {"allowVolumeExpansion": False})
        create_cluster(scenario)
        enforce_pod_checks(scenario.kubernetes.api)
        yield Cluster(name, scenario, settings)
