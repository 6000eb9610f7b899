"""Reads and builds NetworkPolicies. Pure.

A pod that no policy selects for a direction is open in it. Otherwise it has the rules of all that select it, so no
policy can close what another one opens. Source: Kubernetes, "Network Policies".
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.keys import label_keys
from common.kube.resource import NETWORK_POLICY
from common.resources.kind import CustomResource
from common.workload.label_selector import selects
from common.workload.manifests import owned_object
from common.workload.pod_template import as_mapping, as_mappings

ISOLATED = label_keys.ISOLATED
INGRESS = "ingress"
EGRESS = "egress"
NOT_VERIFIED = "Whether the network plugin enforces NetworkPolicies is not checked"

Labels = Mapping[str, str]
Rules = Mapping[str, Sequence[JsonMapping]]
"""By direction. One without rules is closed, and a missing one is left as it is."""


class Policy(Struct, frozen=True, kw_only=True):
    """A NetworkPolicy."""

    name: str
    uid: str = ""
    owner_uid: str = ""
    is_generated: bool = False
    """Whether triad has created it."""
    selector: JsonMapping
    rules: Rules

    def selects_any(self, pods: Iterable[Labels]) -> bool:
        """Whether it applies to one of these pods."""
        return any(selects(self.selector, labels) for labels in pods)


def parse_policy(name: str, spec: JsonMapping) -> Policy:
    """Return the policy with this spec."""
    default_types = (INGRESS, EGRESS) if spec.get(EGRESS) else (INGRESS,)
    directions = [type_.lower() for type_ in spec.get("policyTypes") or default_types]
    rules = {direction: as_mappings(spec.get(direction)) for direction in directions}
    return Policy(name=name, selector=as_mapping(spec.get("podSelector")), rules=rules)


def policy_manifest(operator: str, owner: CustomResource, name: str, selector: JsonMapping, rules: Rules) -> JsonDict:
    """Return a NetworkPolicy. The API server omits an empty list of rules, so the manifest does too."""
    spec = {
        "podSelector": selector,
        "policyTypes": [direction.title() for direction in rules],
        **{direction: list(allowed) for direction, allowed in rules.items() if allowed},
    }
    return owned_object(operator, owner, NETWORK_POLICY, name, {"spec": spec})


def pods_in(namespace: str, labels: Labels | None = None) -> JsonDict:
    """Return the peer for the pods of a namespace, or for those of them that have these labels."""
    peer: JsonDict = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}}}
    return {**peer, "podSelector": {"matchLabels": dict(labels)}} if labels else peer


def wider_policies(others: Iterable[Policy], pods: Sequence[Labels], subject: str) -> list[str]:
    """Return a sentence for each policy that adds rules to those of an isolated pod."""
    return [
        f"NetworkPolicy {policy.name} also selects {subject}, and may allow more {' and '.join(directions)}"
        for policy in others
        if policy.selects_any(pods) and (directions := [name for name, rules in policy.rules.items() if rules])
    ]
