"""Compares a source node's roles, attributes and plugins with the spec, and with the node after its restart."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from common.sdk import JsonMapping, format_names
from common.sdk.workload import as_mapping, as_mappings, with_pod_metadata
from es_operator.api.v1 import DefaultRoles
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import NodeTraits
from es_operator.settings.objects import node_settings
from es_operator.takeover.observation import SourceNode
from es_operator.workload.layout import NodeGroup
from es_operator.workload.names import CONTAINER
from es_operator.workload.observation import Pod

ATTRIBUTE_PREFIX = "node.attr."
_BUILT_IN_ATTRIBUTES = ("node.attr.xpack.", "node.attr.ml.", "node.attr.transform.")
_PLACEHOLDER = re.compile(r"\$\{([^}:]+)[^}]*\}")
_ANNOTATION_PATH = re.compile(r"metadata\.annotations\['(.+)'\]")


def traits_of(observed: Observation, node: SourceNode) -> NodeTraits:
    """Return what a node has now, without the attributes that Elasticsearch derives."""
    pod = observed.pod(node.name)
    group = observed.layout.group(pod.group) if pod else None
    pvcs = {pvc.name: pvc.uid for pvc in observed.claims} | dict(observed.source.claims)
    pvc = pvcs.get(f"{observed.layout.claim_of(group)}-{node.name}", "") if group else ""
    return NodeTraits(
        node_id=node.node_id if pvc else "",
        pvc=pvc,
        host=pod.node_name if pod else "",
        roles=tuple(sorted(node.roles)),
        attributes={
            name: value
            for name, value in sorted(node.settings.items())
            if value and name.startswith(ATTRIBUTE_PREFIX) and not name.startswith(_BUILT_IN_ATTRIBUTES)
        },
        plugins=tuple(sorted(node.plugins)),
    )


def spec_differences(observed: Observation, group: NodeGroup, source: NodeTraits) -> Iterator[str]:
    """Yield what a node would lose with the spec. Each text follows the node's name."""
    roles: set[str] = set(group.node_set.roles)
    if isinstance(group.node_set.roles, DefaultRoles):
        roles |= set(source.roles) - {"voting_only"}
    if _roles_differ(source.roles, roles):
        yield f"has the roles [{', '.join(source.roles)}]. Give its node set those, and change them after the commit"
    settings = _desired_settings(observed, group)
    for name, value in source.attributes.items():
        if name not in settings:
            yield f"has {name}, on which shard allocation may depend. Add it to the node set's config"
        elif annotation := _unwritten_annotation(observed, group, settings[name]):
            yield (
                f"would get {name} from the pod annotation {annotation}, which nothing writes after the takeover. "
                "Replace the setting with an entry in the node set's nodeAttributes"
            )
        elif (desired := _literal(group, settings[name])) not in (None, value):
            yield f"has {name}={value}, but the spec gives it {desired!r}. Keep the value until after the commit"
    plugins = [name for name in source.plugins if not any(name in listed for listed in observed.hub.plugins)]
    if plugins and observed.hub.image is None:
        yield f"has the plugin {format_names(plugins)}, which its indices may need. Add it to spec.plugins"


def node_differences(observed: Observation, pod: Pod, before: NodeTraits, after: NodeTraits) -> Iterator[str]:
    """Yield what a restarted node has lost. Each text follows the node's name."""
    if _roles_differ(before.roles, after.roles):
        yield f"has the roles [{', '.join(after.roles)}] instead of [{', '.join(before.roles)}]"
    for name, value in before.attributes.items():
        current = after.attributes.get(name)
        if current is None:
            yield f"has lost {name}={value}"
        elif current != value and not _follows_pod(observed, pod, before, name, current):
            yield f"has {name}={current} instead of {value}"
    if lost := [name for name in before.plugins if name not in after.plugins]:
        yield f"has lost the plugin {format_names(lost)}"


def _roles_differ(before: Iterable[str], after: Iterable[str]) -> bool:
    """A node may gain a role that attracts neither shards nor votes, because the default roles depend on the image."""
    old = _without_implied_tiers(set(before))
    new = _without_implied_tiers(set(after))
    return not old <= new or any(role.startswith(("data", "master", "voting_only")) for role in new - old)


def _without_implied_tiers(roles: set[str]) -> set[str]:
    return {role for role in roles if not (role.startswith("data_") and "data" in roles)}


def _follows_pod(observed: Observation, pod: Pod, before: NodeTraits, name: str, value: str) -> bool:
    """Whether an attribute has changed because it describes the pod or its Kubernetes node."""
    if value in (pod.address, pod.uid):
        return True
    group = observed.layout.group(pod.group)
    if group is None or pod.node_name == before.host:
        return False
    return _literal(group, _desired_settings(observed, group).get(name, "")) is None


def _desired_settings(observed: Observation, group: NodeGroup) -> dict[str, str]:
    settings = node_settings(observed, group, observed.version) if observed.version else {}
    return {name: str(value).lower() if isinstance(value, bool) else str(value) for name, value in settings.items()}


def _variables(group: NodeGroup) -> dict[object, JsonMapping]:
    containers = as_mappings(as_mapping(group.node_set.pod_template.get("spec")).get("containers"))
    return {v.get("name"): v for c in containers if c.get("name") == CONTAINER for v in as_mappings(c.get("env"))}


def _literal(group: NodeGroup, setting: str) -> str | None:
    """Return the value of a setting, or None if it is known only in the running pod."""
    variables = _variables(group)
    value = _PLACEHOLDER.sub(lambda match: str(variables.get(match[1], {}).get("value", match[0])), setting)
    return None if "${" in value or "$(" in value else value


def _unwritten_annotation(observed: Observation, group: NodeGroup, setting: str) -> str:
    """Return an annotation that the setting reads, but that the pod template lacks. ECK writes node labels to such."""
    template = with_pod_metadata(group.node_set.pod_template, observed.hub)
    written = as_mapping(as_mapping(template.get("metadata")).get("annotations"))
    for name in _PLACEHOLDER.findall(setting):
        reference = as_mapping(as_mapping(_variables(group).get(name, {}).get("valueFrom")).get("fieldRef"))
        path = _ANNOTATION_PATH.fullmatch(str(reference.get("fieldPath")))
        if path and path[1] not in written:
            return path[1]
    return ""
