"""A cluster with a node set of masters and one of data nodes, whose every removal and restart is checked."""

from common.control.admission import OperationType as Type
from common.kube.resource import POD, STATEFUL_SET
from common.testing.conformance.user import UserAction
from common.testing.kubernetes.documents import at, name_of
from es_operator.api.versions import parse_version
from es_operator.cluster import calls
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.interruptions import Interruptions

START_SECONDS = 2.0
STORAGE = {"size": "10Gi", "storageClassName": "standard"}


class DedicatedMasters(ElasticsearchAdapter):
    """The action `edit` applies the attributes `masters`, `data`, `data_set`, `template` and `version`."""

    fields = {"version": ("spec", "version")}  # noqa: RUF012

    def __init__(self, kubernetes, masters=3, data=3):
        super().__init__(kubernetes)
        self.masters = masters
        self.data = data
        self.data_set = "d"
        self.template = 0
        self.version = "8.19.0"
        self.newest_started = parse_version(self.version)
        self.interruptions = Interruptions()
        self._call = None
        self.api.listeners.append(self._check_write)

    def manifest(self):
        return {
            "apiVersion": "data.triad.dev/v1",
            "kind": "ElasticsearchCluster",
            "metadata": {"name": "db"},
        } | self._spec()

    def _spec(self):
        shared = {"storage": STORAGE, "javaOptions": f"-Dedit={self.template}"}
        node_sets = [
            {"name": "m", "count": self.masters, "roles": ["master"], **shared},
            {"name": self.data_set, "count": self.data, "roles": ["data"], **shared},
        ]
        return {"spec": {"version": self.version, "nodeSets": node_sets}}

    def operator(self):
        return self.interruptions.wrap(super().operator())

    def actions(self):
        effects = (Type.SCALE_UP, Type.SCALE_DOWN, Type.RESTART, Type.UPGRADE)
        return super().actions() | {"edit": UserAction(lambda user: user.edit(self._spec()), side_effects=effects)}

    def start(self, pod):
        super().start(pod)
        self.newest_started = max(self.newest_started, parse_version(self.version_of(pod)))

    def remedy(self, user):
        """The operator must converge without help."""
        return False

    def start_seconds(self, pod):
        return START_SECONDS

    def mismatches(self):
        yield from super().mismatches()
        sizes = {name_of(found): found["spec"]["replicas"] for found in self.api.all(STATEFUL_SET)}
        if sizes != {"db-es-m": self.masters, f"db-es-{self.data_set}": self.data}:
            yield f"the StatefulSets are {sizes}"
        for pod in self.members():
            if not self._has_joined(pod.name):
                yield f"{pod.name} has not joined"
            if f"-Dedit={self.template}" not in pod.env.get("ES_JAVA_OPTS", ""):
                yield f"{pod.name} has not been restarted"

    def leftovers(self):
        """Return what a finished operation must not leave in Elasticsearch."""
        es = self.nodes.es
        incomplete = [shard.index for shard in es.shards if shard.missing or not shard.settled]
        return [*es.temporary_settings, *es.transient, *es.exclusions, *es.shutdowns, *incomplete]

    def on_call(self, key, call):
        self._call = call
        if isinstance(call, calls.ExcludeFromVoting):
            excluded = {call.node, *dict(self.nodes.es.exclusions)}
            others = (
                pod.name for pod in self.members() if pod.name.startswith("db-es-m-") and pod.name not in excluded
            )
            assert any(map(self._has_joined, others)), f"no master is left to elect without {call.node}"

    def _member(self, name):
        return next((node for node in self.nodes.es.members.values() if node.name == name and not node.ended), None)

    def _has_joined(self, name):
        node = self._member(name)
        return node is not None and self.nodes.es.joined(node)

    def _check_write(self, change):
        if change.actor != "operator" or change.old is None:
            return
        if change.resource == POD and change.begins_deletion:
            self._check_restart(name_of(change.old))
        elif change.resource == STATEFUL_SET and change.begins_deletion:
            assert change.old["spec"]["replicas"] == 0, f"{name_of(change.old)} is deleted with its replicas"
        elif change.resource == STATEFUL_SET:
            ordinals = range(at(change.object, "spec", "replicas"), at(change.old, "spec", "replicas"))
            if removed := {f"{name_of(change.old)}-{ordinal}" for ordinal in ordinals}:
                self._check_removal(removed)

    def _check_removal(self, names):
        es = self.nodes.es
        is_checked = isinstance(self._call, calls.LowerReplicas) and set(self._call.nodes) == names
        assert is_checked, f"{names} are removed without a live check of exactly these nodes"
        for name in names:
            disk = getattr(self.kubernetes.volumes.of(f"data-{name}"), "data", None)
            assert disk is None or not any(disk.node_id in shard.nodes for shard in es.shards), f"{name} has a shard"
            if name.startswith("db-es-m-"):
                assert len(names) == 1, f"the masters {names} are removed together"
                assert name in dict(es.exclusions), f"{name} is removed without a voting exclusion"

    def _check_restart(self, name):
        es = self.nodes.es
        if isinstance(self._call, calls.ReplaceBrokenPod):
            assert not self.kubernetes.pods[name].running, f"{name} is not broken"
        if not self._has_joined(name):
            return
        assert isinstance(self._call, calls.RestartNode), f"{name} has joined, but is replaced without any checks"
        node = self._member(name)
        for shard in es.shards:
            assert shard.started != {node.id} or not shard.replicas, f"{name} has the last copy of {shard.index}"
        assert len(es.votes) == 1 or es.has_quorum(without=node.id), f"the masters have no quorum without {name}"
