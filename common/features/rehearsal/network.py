"""The NetworkPolicies of a copy and its check. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from common.features.rehearsal.api import FAMILY
from common.features.rehearsal.observation import Original, RehearsalObservation
from common.json_types import JsonDict
from common.resources.kind import CustomResource
from common.workload.manifests import owner_reference
from common.workload.names import APPLICATION_LABEL
from common.workload.network.egress import Allowance, describe, dns_openings, reach_openings
from common.workload.network.policies import (
    EGRESS,
    INGRESS,
    ISOLATED,
    NOT_VERIFIED,
    Labels,
    policy_manifest,
    wider_policies,
)
from common.workload.rehearsal_copy import copy_name


class CopyNetwork(NamedTuple):
    """The policies, and what they leave open."""

    policies: tuple[JsonDict, ...]
    report: tuple[str, ...]


def copy_network(operator: str, rehearsal: CustomResource, original: Original, pods: Sequence[Labels]) -> CopyNetwork:
    """Return the policies for a copy whose pods have these labels. The way to the backup is closed to the check."""
    name = copy_name(rehearsal.metadata.uid)
    own = {"matchLabels": {ISOLATED: name}}
    allowance = Allowance.of(original.policies, pods, original.pod_labels)
    dns = dns_openings(allowance)
    rules = {
        INGRESS: [{"from": [{"podSelector": own}, *original.operator_peers]}],
        EGRESS: [{"to": [{"podSelector": own}]}, *(opening.rule for opening in dns)],
    }
    policies = [policy_manifest(operator, rehearsal, name, own, rules)]
    openings = reach_openings(original.reach, original.services, allowance)
    if openings:
        without_check = {
            **own,
            "matchExpressions": [{"key": APPLICATION_LABEL, "operator": "NotIn", "values": [FAMILY]}],
        }
        egress = {EGRESS: [opening.rule for opening in openings]}
        policies.append(policy_manifest(operator, rehearsal, f"{name}-backup", without_check, egress))
    reached = "; ".join(filter(None, ("its own pods", describe((*dns, *openings)))))
    return CopyNetwork(tuple(policies), (f"{NOT_VERIFIED}. Those of the rehearsal let the copy reach: {reached}",))


def missing_policies(observed: RehearsalObservation) -> list[JsonDict]:
    """Return the manifests of the rehearsal's policies that do not exist."""
    existing = {policy.name for policy in observed.own_policies}
    return [policy for policy in observed.record.policies if policy["metadata"]["name"] not in existing]


def shared_with_copy(observed: RehearsalObservation, copy: CustomResource) -> Iterator[JsonDict]:
    """Yield the policies with the copy as a second owner, so that an orphaned copy keeps them until it is deleted."""
    owner = owner_reference(copy.kind.resource, copy.metadata) | {"controller": False, "blockOwnerDeletion": False}
    for policy in observed.record.policies:
        metadata = policy["metadata"]
        yield {**policy, "metadata": {**metadata, "ownerReferences": [*metadata["ownerReferences"], owner]}}


def further_openings(observed: RehearsalObservation) -> list[str]:
    """Name the other policies that open something for a pod of the copy or the check."""
    others = [policy for policy in observed.policies if policy not in observed.own_policies]
    return wider_policies(others, [pod.metadata.labels for pod in observed.pods], "a pod of the rehearsal")
