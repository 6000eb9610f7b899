"""Converts the Services and PodDisruptionBudgets of a source."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import SERVICE
from common.sdk.cli import Object
from common.sdk.kube import DISRUPTION_BUDGET
from common.sdk.workload import APPLICATION_LABEL, INSTANCE_LABEL, MANAGED_BY_LABEL
from es_operator.cli.migrate.ledger import ANY, discard, take
from es_operator.cli.migrate.node_set import TEMPLATE_HASH
from es_operator.cli.migrate.source import Context, SourceNodes, without_empty
from es_operator.takeover.observation import ECK_CLUSTER_LABEL

_SERVICE_DEFAULTS = {
    "metadata": {
        "finalizers": ["service.kubernetes.io/load-balancer-cleanup"],
        "labels": dict.fromkeys((APPLICATION_LABEL, INSTANCE_LABEL, MANAGED_BY_LABEL), ANY),
    },
    "spec": {
        "type": "ClusterIP",
        "sessionAffinity": "None",
        "internalTrafficPolicy": "Cluster",
        "ipFamilyPolicy": "SingleStack",
        # The Service is adopted, so it keeps its addresses.
        "clusterIPs": ANY,
        "ipFamilies": ANY,
    },
}
_ORIGIN_LABELS = {
    "ECK": (ECK_CLUSTER_LABEL,),
    "Elastic": ("release", "chart"),
    "Bitnami": (INSTANCE_LABEL, "helm.sh/chart"),
}


def is_of_source(found: Object, sets: list[SourceNodes]) -> bool:
    """Whether the labels name the same resource, or the same release and chart. A parent chart has another name."""
    labels = found["metadata"].get("labels") or {}
    names = _ORIGIN_LABELS[sets[0].origin.tool]
    return any(all(labels.get(n) == nodes.stateful_set["metadata"]["labels"].get(n) for n in names) for nodes in sets)


def _selected(selector: dict[str, str] | None, sets: list[SourceNodes]) -> list[SourceNodes]:
    return [nodes for nodes in sets if selector and selector.items() <= nodes.labels.items()]


def extra_services(context: Context, sets: list[SourceNodes]) -> Iterator[Object]:
    """Yield the source's own Services. The user's keep working, because the pods keep their labels."""
    for found in context.api.list_(SERVICE, context.namespace):
        if not is_of_source(found, sets):
            continue
        name = found["metadata"]["name"]
        selected = _selected(found["spec"].get("selector"), sets)
        if not selected:
            context.converted.add((SERVICE.kind, name))
            context.lose(f"Service {name}, which selects no node set.")
        elif 1 < len(selected) < len(sets):
            context.block(f"Service {name} selects some node sets only. Remove its owner, and manage it yourself.")
        else:
            node_set = selected[0].name if len(selected) < len(sets) else None
            yield without_empty({"name": name, "nodeSet": node_set, **_service(context, found, selected)})


def _service(context: Context, found: Object, selected: list[SourceNodes]) -> Object:
    rest = context.track(SERVICE.kind, found)
    discard(rest, _SERVICE_DEFAULTS)
    spec = rest.pop("spec")
    del spec["selector"]
    if spec.get("clusterIP") != "None":
        spec.pop("clusterIP", None)
        if sum(nodes.stateful_set["spec"].get("replicas", 1) for nodes in selected) == 1:
            name = found["metadata"]["name"]
            context.result.steps.append(
                f"Service {name} is down while its only pod restarts. Add a second, and migrate again."
            )
    return {**{field: take(rest, "metadata", field) for field in ("labels", "annotations")}, "spec": spec}


def disruption_budget(context: Context, sets: list[SourceNodes]) -> Object | None:
    """Return spec.podDisruptionBudget. Next to a budget of the user, the operator's would prevent every eviction."""
    names = {nodes.stateful_set["metadata"]["name"] + suffix for nodes in sets for suffix in ("", "-pdb")}
    is_eck = sets[0].origin.tool == "ECK"
    converted = None
    for found in context.api.list_(DISRUPTION_BUDGET, context.namespace):
        selected = _selected((found["spec"].get("selector") or {}).get("matchLabels"), sets)
        if not selected:
            continue
        if is_of_source(found, sets) if is_eck else found["metadata"]["name"] in names:
            # ECK derives the numbers from the cluster's health, as the operator does.
            limits = {"minAvailable": ANY, "maxUnavailable": ANY} if is_eck else {"maxUnavailable": 1}
            labels = selected[0].stateful_set["metadata"]["labels"] | TEMPLATE_HASH
            selector = {"matchLabels": ANY, "matchExpressions": ANY}
            known = {"metadata": {"labels": labels}, "spec": {"selector": selector, **limits}}
            discard(context.track(DISRUPTION_BUDGET.kind, found), known)
        else:
            converted = {"enabled": False}
    return converted
