"""Checks that nodes will get their attributes from Kubernetes node labels, and keep those that awareness needs.

An edit that cannot work is rejected, so it reaches no pod template. A problem that arises later only blocks restarts.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from common.sdk import Condition, Reason, Refused, SpecFinding, format_names
from common.sdk.control import failing_condition
from es_operator.cluster.observation import Observation
from es_operator.node_attributes.objects import labels_by_attribute
from es_operator.settings.objects import NODE_ATTRIBUTE, node_settings, render_settings
from es_operator.settings.observation import AWARENESS_SETTING, flatten_settings
from es_operator.workload.layout import NodeGroup
from es_operator.workload.names import settings_file
from es_operator.workload.observation import Pod

CONDITION = "NodeAttributesAvailable"
RETRY_SECONDS = 30.0  # no watch reports a change of permissions or of a cluster setting
_AWARENESS_LINE = re.compile(rf"^{re.escape(AWARENESS_SETTING)}: (.*)$", re.MULTILINE)


def check_node_attributes(observed: Observation) -> None:
    """Reject an attribute that has two sources, one whose label is not available, and the loss of a needed one."""
    for group in observed.layout.groups:
        _check_single_source(observed, group)
        problem = _label_problem(observed, group, _new_labels(observed, group), _pods(observed, group))
        problem = problem or _removal_problem(observed, group)
        if problem is not None:
            raise Refused(problem.reason, problem.message, RETRY_SECONDS, field=problem.field)


def node_label_unavailable(observed: Observation, pod: Pod) -> Reason | None:
    """Block the restart of a pod that might not start again."""
    group = observed.layout.group(pod.group)
    problem = None if group is None else _label_problem(observed, group, _labels(group), [pod])
    return None if problem is None else Reason(problem.reason, problem.message)


def node_attributes_condition(observed: Observation) -> Condition | None:
    """Report what keeps nodes from getting their attributes."""
    if not any(node_set.node_attributes for node_set in observed.hub.node_sets):
        return None
    findings = dict.fromkeys(found for group in observed.layout.groups for found in _findings(observed, group))
    return failing_condition(CONDITION, list(findings)) if findings else None


def _findings(observed: Observation, group: NodeGroup) -> Iterator[SpecFinding]:
    if not group.count:
        return
    field = _field(observed, group)
    labels = _labels(group)
    by_node = observed.node_labels.by_node
    if (problem := _label_problem(observed, group, labels, _pods(observed, group))) is not None:
        yield problem
    elif labels and by_node is not None and not any(labels <= found.keys() for found in by_node.values()):
        message = f"no Kubernetes node has {format_names(sorted(labels))}. The pods stay pending until one is labeled."
        yield SpecFinding("NodeLabelMissing", f"{field}: {message}", field, error=False)  # an autoscaler may add one
    in_spec = (attribute.name for node_set in observed.hub.node_sets for attribute in node_set.node_attributes)
    if lacking := _lacking_for_awareness(observed, group, in_spec):
        message = f"{AWARENESS_SETTING} names {format_names(lacking)}, so these nodes get no shards. Add the attribute."
        yield SpecFinding("AwarenessAttributeMissing", f"{field}: {message}", field, error=False)
    is_live = bool(observed.workloads) or not observed.environment.offline
    if is_live and not observed.node_labels.by_operator and _new_labels(observed, group):
        unchecked = "the operator may list Nodes" + (", or whether they have the labels" if by_node is None else "")
        message = f"it was not checked whether {unchecked}. After you apply this, see the condition Accepted."
        yield SpecFinding("NodeLabelsNotChecked", f"{field}: {message}", field, error=False)


def _check_single_source(observed: Observation, group: NodeGroup) -> None:
    if not group.node_set.node_attributes:
        return
    sources = {
        f"node.attr.{NODE_ATTRIBUTE}": "the operator",
        **({"node.attr.zone": "the node set's zones"} if group.zone else {}),
        **dict.fromkeys(flatten_settings(observed.hub.config), "spec.config"),
        **dict.fromkeys(flatten_settings(group.node_set.config), "the node set's config"),
    }
    field = _field(observed, group)
    for attribute in group.node_set.node_attributes:
        if source := sources.get(attribute.setting):
            message = f"{field}: {attribute.setting} is already set by {source}. Set it in one place only."
            raise Refused("InvalidSpec", message, field=field)


def _label_problem(
    observed: Observation, group: NodeGroup, labels: set[str], pods: Sequence[Pod]
) -> SpecFinding | None:
    """A pod's volume may bind it to its Kubernetes node, so other nodes with the label are not enough."""
    if not labels:
        return None
    field = _field(observed, group)
    by_node = observed.node_labels.by_node
    if by_node is None:
        message = (
            f"{field}: the operator may not read Nodes. Bind its ServiceAccount to a ClusterRole with list and watch "
            "on nodes, or use a node set with zones."
        )
        return SpecFinding("NodesUnreadable", message, field) if observed.node_labels.by_operator else None
    for pod in pods:
        if pod.node_name in by_node and (missing := sorted(labels - by_node[pod.node_name].keys())):
            message = (
                f"{field}: Kubernetes node {pod.node_name} has no label {missing[0]}, so {pod.name} could not start "
                f"there. Correct nodeLabel, or run `kubectl label --overwrite node {pod.node_name} {missing[0]}=VALUE`."
            )
            return SpecFinding("NodeLabelMissing", message, field)
    return None


def _removal_problem(observed: Observation, group: NodeGroup) -> SpecFinding | None:
    """The masters restart last, and until then would give the restarted nodes none of their replicas back."""
    lacking = _lacking_for_awareness(observed, group, _deployed_attributes(observed, group))
    if not lacking or not observed.cluster_uuid:
        return None
    field = _field(observed, group)
    message = (
        f"{field}: nodes without {format_names(lacking)} would get no shards. First set {AWARENESS_SETTING} to a "
        "list without it, such as [], in spec.config and in any cluster setting, and wait for the restart."
    )
    return SpecFinding("AwarenessAttributeMissing", message, field)


def _lacking_for_awareness(observed: Observation, group: NodeGroup, attributes: Iterable[str]) -> list[str]:
    """Return those of the attributes that awareness uses and the spec does not give to a group of data nodes."""
    names = set(attributes)
    if not names or not group.node_set.data or observed.version is None:
        return []
    settings = node_settings(observed, group, observed.version)
    lacking = {name for name in names if f"node.attr.{name}" not in settings}
    masters = (other for other in observed.layout.groups if other.node_set.master)
    files = [render_settings(node_settings(observed, other, observed.version)) for other in masters]
    files += [_file(observed, pod.group, pod.config) for pod in observed.pods if pod.master and pod.ready]
    dynamic = observed.cluster.settings.get(AWARENESS_SETTING) if observed.cluster is not None else None
    awareness = " ".join(_AWARENESS_LINE.findall("".join(files))) if dynamic is None else str(dynamic)
    return sorted(lacking.intersection(re.findall(r"[-\w.]+", awareness)))


def _labels(group: NodeGroup) -> set[str]:
    return {attribute.node_label for attribute in group.node_set.node_attributes}


def _new_labels(observed: Observation, group: NodeGroup) -> set[str]:
    """Return the labels that an edit adds. A cluster that has lost its ConfigMap must be allowed to recreate it."""
    if observed.record is None and observed.workloads:
        return set()
    return _labels(group).difference(_deployed_attributes(observed, group).values())


def _deployed_attributes(observed: Observation, group: NodeGroup) -> dict[str, str]:
    """Return the label of each attribute in the group's template, or in its pods while the workload is recreated."""
    workload = observed.workload_for(group)
    configs = [workload.config] if workload is not None else [pod.config for pod in _pods(observed, group)]
    return labels_by_attribute("".join(_file(observed, group.name, config) for config in configs))


def _file(observed: Observation, group: str, config: str) -> str:
    return observed.record.files.get(settings_file(group, config), "") if observed.record is not None else ""


def _pods(observed: Observation, group: NodeGroup) -> list[Pod]:
    return [pod for pod in observed.pods if pod.group == group.name]


def _field(observed: Observation, group: NodeGroup) -> str:
    index = [node_set.name for node_set in observed.hub.node_sets].index(group.node_set.name)
    return f"spec.nodeSets[{index}].nodeAttributes"
