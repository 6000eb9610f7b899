"""Builders for clusters whose nodes take attributes from Kubernetes node labels."""

from msgspec.structs import replace

from common.sdk import Apply
from es_operator.analyze import analyze
from es_operator.cluster.state import NODE_LABELS_KEY
from es_operator.node_attributes.observation import NodeLabels
from tests.support.es.observations import replaced, running

ZONE_LABEL = "topology.kubernetes.io/zone"
ZONE = {"nodeAttributes": [{"name": "zone", "nodeLabel": ZONE_LABEL}]}


def labels(*zones):
    """Return Kubernetes nodes named host-0, host-1 and so on, as the operator sees them."""
    by_node = {f"host-{index}": {ZONE_LABEL: zone} if zone else {} for index, zone in enumerate(zones)}
    return NodeLabels(by_node=by_node, by_operator=True)


LABELED = labels("a", "b", "c")


def applied(observed, kind):
    """Return the first object of this kind that the plan applies."""
    objects = (step.action.object for step in analyze(observed).steps if isinstance(step.action, Apply))
    return next(found for found in objects if found["kind"] == kind)


def deployed(spec):
    """Return a running cluster of one node set with its ConfigMap, and each pod on the host of its ordinal."""
    observed = running(spec, node_labels=LABELED)
    data = applied(observed, "ConfigMap")["data"]
    config = applied(observed, "StatefulSet")["spec"]["template"]["metadata"]["annotations"]["triad.dev/config-hash"]
    files = {key: text for key, text in data.items() if key.endswith(".yml")}
    return replaced(
        observed,
        record=replace(observed.record, files=files, node_labels=data.get(NODE_LABELS_KEY)),
        workloads=tuple(replace(workload, config=config) for workload in observed.workloads),
        pods=tuple(replace(pod, config=config, master=True, node_name=f"host-{pod.ordinal}") for pod in observed.pods),
    )
