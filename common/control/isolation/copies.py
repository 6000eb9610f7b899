"""Gives a restored copy the rules of the NetworkPolicies that select only its original. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from common.control.isolation.protection import Protection
from common.json_types import JsonMapping
from common.kube.resource import STATEFUL_SET
from common.resources.kind import CustomResource
from common.text import format_names
from common.workload.copies import original_of
from common.workload.names import APPLICATION_LABEL, INSTANCE_LABEL, MANAGED_BY_LABEL
from common.workload.network.policies import EGRESS, INGRESS, Labels, Policy, policy_manifest

_SUFFIX = "-like-original"
_PEERS = {INGRESS: "from", EGRESS: "to"}


def copy_protections(
    operator: str,
    copy: CustomResource,
    stateful_sets: Mapping[str, JsonMapping],
    originals: Mapping[str, JsonMapping],
    policies: Sequence[Policy],
) -> Iterator[Protection]:
    """Yield the protections that a copy needs, given the specs of its StatefulSets and the original's by name."""
    meta = copy.metadata
    others = [policy for policy in policies if not is_copy_policy(policy, copy)]
    own_pods = {"podSelector": {"matchLabels": {INSTANCE_LABEL: meta.name, MANAGED_BY_LABEL: operator}}}
    for name, spec in stateful_sets.items():
        labels = _pod_labels(spec)
        counterparts = _counterparts(copy, name, labels, originals)
        existing = next((policy for policy in policies if policy.name == name + _SUFFIX), None)
        rules = {}
        sources: set[str] = set()
        for direction in _directions(copy, existing):
            of_direction = [policy for policy in others if direction in policy.rules]
            if lost := _lost_policies(of_direction, labels, counterparts):
                inherited = (rule for policy in lost for rule in policy.rules[direction])
                rules[direction] = [{_PEERS[direction]: [own_pods]}, *inherited]
                sources.update(policy.name for policy in lost)
        if rules:
            policy = policy_manifest(operator, copy, name + _SUFFIX, spec["selector"], rules)
            given = f"the {' and '.join(rules)} rules of {format_names(sorted(sources))}"
            yield Protection(STATEFUL_SET.kind, name, policy, [f"NetworkPolicy {name}{_SUFFIX} gives the copy {given}"])


def is_copy_policy(policy: Policy, copy: CustomResource) -> bool:
    """Whether `copy_protections` has built a policy for this copy."""
    return policy.owner_uid == copy.metadata.uid and policy.name.endswith(_SUFFIX)


def _directions(copy: CustomResource, existing: Policy | None) -> tuple[str, ...]:
    """The original's members may have no way to the backup, so egress is restricted only after the restore."""
    has_started = copy.condition("Available").get("status") == "True"
    return (INGRESS, EGRESS) if has_started or (existing is not None and EGRESS in existing.rules) else (INGRESS,)


def _lost_policies(policies: Sequence[Policy], copy: Labels, originals: Sequence[Labels]) -> list[Policy]:
    """A policy for the copy alone is the user's decision, which more rules would only weaken."""
    if any(policy.selects_any([copy]) and not policy.selects_any(originals) for policy in policies):
        return []
    return [policy for policy in policies if policy.selects_any(originals) and not policy.selects_any([copy])]


def _counterparts(
    copy: CustomResource, stateful_set: str, labels: Labels, originals: Mapping[str, JsonMapping]
) -> list[Labels]:
    """Return the labels of the original's pods. Its policies outlast a deleted original, so those are then derived."""
    name = copy.metadata.name
    original = original_of(copy.metadata)
    for other, spec in originals.items():
        if _renames(stateful_set, name, original, other):
            return [_pod_labels(spec)]
    derived = {key: original if value == name else value for key, value in labels.items()}
    derived[APPLICATION_LABEL] = labels.get(APPLICATION_LABEL, "").removesuffix("-copy")
    return [_pod_labels(spec) for spec in originals.values()] or [derived]


def _renames(text: str, old: str, new: str, result: str) -> bool:
    """Whether replacing one occurrence of a cluster's name gives the result. A prefix may contain the name too."""
    starts = (start for start in range(len(text)) if text.startswith(old, start))
    return any(text[:start] + new + text[start + len(old) :] == result for start in starts)


def _pod_labels(stateful_set: JsonMapping) -> Labels:
    labels: Labels = stateful_set["template"]["metadata"]["labels"]
    return labels
