"""Builds observations of a takeover from ECK that is under way."""

from msgspec.structs import replace

from common.kube.objects import ObjectMeta, OwnerReference
from es_operator.cluster.state import TakeoverRecord
from es_operator.takeover.observation import ECK_RESOURCE, Source, SourceNode
from es_operator.takeover.verdict import take_baseline
from tests.support.es.observations import NOW, OLD, node_set, replaced, running, spec_of, with_cluster

NODES = tuple(f"c-es-all-{ordinal}" for ordinal in range(3))
SETTINGS = {"node.attr.rack": "a", "node.attr.host": "h1", "node.attr.ml.machine_memory": "1"}


def takeover_spec(*node_sets, commit=True, **more):
    config = {"node.attr.rack": "a", "node.attr.host": "${K8S_NODE_NAME}"}
    fields = {"takeover": {"commit": commit}, "config": config, "plugins": ["analysis-icu"]}
    return spec_of(*node_sets or [node_set()], **fields | more)


def taking_over(*restarted, spec=None, **cluster):
    """Return a takeover in which these nodes have come back unchanged. `cluster` also describes the baseline."""
    observed = with_cluster(running(spec or takeover_spec()), **cluster)
    pods = [replace(pod, node_name="h1", ready_since=NOW - 900) for pod in observed.pods]
    pods = [pod if pod.name in restarted else replace(pod, adopted=True, revision=OLD) for pod in pods]
    roles = {name: frozenset(group.node_set.roles) for group in observed.layout.groups for name in group.nodes}
    plugins = frozenset({"analysis-icu"})
    nodes = tuple(SourceNode(name=n, node_id=n, roles=roles[n], plugins=plugins, settings=SETTINGS) for n in roles)
    claims = tuple((f"data-{name}", f"pvc-{name}") for name in roles)
    observed = replaced(observed, pods=tuple(pods), source=Source(nodes=nodes, claims=claims))
    record = TakeoverRecord(eck="search", baseline=take_baseline(observed, observed.cluster))
    return with_source(replaced(observed, record=replace(observed.record, takeover=record)), record=record)


def with_source(observed, **changes):
    return replaced(observed, source=replace(observed.source, **changes))


def reporting(observed, name, **changes):
    nodes = tuple(replace(node, **changes) if node.name == name else node for node in observed.source.nodes)
    return with_source(observed, nodes=nodes)


def with_pod(observed, name, **changes):
    return replaced(observed, pods=tuple(replace(pod, **changes) if pod.name == name else pod for pod in observed.pods))


def down(observed, name, **changes):
    """Take a node out of the cluster. Its pod is new and not ready, unless `changes` says otherwise."""
    observed = with_cluster(observed, nodes=tuple(node for node in observed.cluster.nodes if node.name != name))
    return with_pod(observed, name, **{"ready": False, "created": NOW - 20, "ready_since": NOW - 20, **changes})


def owned_pvc(api_version=ECK_RESOURCE.api_version, kind=ECK_RESOURCE.kind, name="search", uid="owner"):
    return ObjectMeta(name="a", owner_references=(OwnerReference(api_version, kind, name, uid),))
