"""A team's cluster of each application, whose spec comes from a class."""

from contextlib import contextmanager

from common.keys import user_keys
from common.kube.resource import PVC, SERVICE, STATEFUL_SET
from common.resources.class_merge import without_paths
from common.resources.decode import decode
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import copied, merged
from tests.conformance.verdicts.clusters import APPLICATIONS, REACTION_SECONDS

CLASS = "standard"


class Team:
    """The scenario's user keeps the whole manifest, against which the cluster is checked. The team applies less."""

    def __init__(self, name, scenario):
        self.name = name
        self.scenario = scenario
        self.user = scenario.user
        self.api = scenario.kubernetes.api
        self.versions = scenario.adapter.versions
        kinds = scenario.adapter.application.operator().kinds
        self.kind = next(kind for kind in kinds if kind.resource == self.user.resource)
        self.class_kind = next(kind for kind in kinds if kind.is_class)
        self.schedules = self.user.manifest["spec"].pop("snapshots", None)  # a class may not share their destination
        self.whole_spec = without_paths(copied(self.user.manifest["spec"]), self.kind.classes.own_fields)

    def class_manifest(self, name=CLASS, defaults=None, limits=None, **fields):
        """The defaults are the whole spec, with these changes."""
        parts = {"defaults": merged(self.whole_spec, defaults or {}), "limits": limits or {}}
        if self.name == "prometheus":
            parts = {field: {"prometheus": part} for field, part in parts.items()}
        resource = self.class_kind.resource
        return {
            "apiVersion": resource.api_version,
            "kind": resource.kind,
            "metadata": {"name": name},
            "spec": parts | fields,
        }

    def apply_class(self, name=CLASS, defaults=None, limits=None, **fields):
        self.api.apply(self.class_manifest(name, defaults, limits, **fields), "platform")
        self.scenario.wait(REACTION_SECONDS if self.user.cluster else 2)

    def delete_class(self, name=CLASS):
        self.api.delete(self.class_kind.resource, name)
        self.scenario.wait(REACTION_SECONDS)

    def manifest(self, class_name=CLASS, **spec):
        """With the class None, it names none."""
        metadata = {"name": self.user.name}
        if class_name is not None and self.name == "prometheus":
            metadata["annotations"] = {user_keys.CLASS: class_name}
        elif class_name is not None:
            spec["className"] = class_name
        resource = self.kind.resource
        return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata} | (
            {"spec": spec} if spec else {}
        )

    def apply(self, class_name=CLASS, **spec):
        self.api.apply(self.manifest(class_name, **spec), "kubectl")
        self.scenario.wait(REACTION_SECONDS)

    def start(self, class_name=CLASS, **spec):
        self.apply(class_name, **spec)
        self.scenario.settle()

    def forecast(self, **spec):
        """Announce the next effective spec. Nothing more destructive than its forecast may happen."""
        before = self.user.cluster
        edit = {"spec": spec, "metadata": {"generation": before["metadata"]["generation"] + 1}}
        self.scenario.forecast(before, merged(before, edit))

    def settle_at(self, version):
        """Wait until the cluster has taken a version from its class, and runs it."""
        assert self.scenario.wait(3600, lambda: self.resource.spec.version == version)
        self.user.manifest = merged(self.user.manifest, {"spec": {"version": version}})
        self.scenario.settle()

    def sized(self, size):
        """Return the part of a spec that sets the number of members."""
        if self.name == "elasticsearch":
            return {"nodeSets": [{"name": "all", "count": size}]}
        return {"replicas" if self.name == "prometheus" else "size": size}

    def with_volumes(self, size):
        if self.name == "elasticsearch":
            return {"nodeSets": [{"name": "all", "storage": {"size": size}}]}
        if self.name == "prometheus":
            return {"storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}}}}}
        return {"storage": {"size": size}}

    @property
    def resource(self):
        return decode(self.kind, self.user.cluster)

    @property
    def record(self):
        return self.resource.class_record

    def condition(self, type_):
        found = self.resource.condition(type_)
        return f"{found['status']} {found['reason']}" if found else None

    def message(self, type_):
        return self.resource.condition(type_)["message"]

    @property
    def has_objects(self):
        return bool(self.api.all(STATEFUL_SET) or self.api.all(PVC))

    @property
    def pod_uids(self):
        return {pod.uid for pod in self.scenario.adapter.members() if pod.ready}

    @property
    def running_versions(self):
        return {self.scenario.adapter.version_of(pod) for pod in self.scenario.adapter.members()}

    def version(self, index):
        return self.versions[index].removeprefix("v")

    def is_managed(self):
        """Whether the operator brings back a Service that was deleted."""
        service = self.api.all(SERVICE)[0]["metadata"]["name"]
        self.api.delete(SERVICE, service)
        return self.scenario.wait(REACTION_SECONDS, lambda: self.api.get(SERVICE, service))


@contextmanager
def open_team(name):
    with open_scenario(APPLICATIONS[name][0]) as scenario:
        yield Team(name, scenario)
