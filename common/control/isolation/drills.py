"""The NetworkPolicy of a drill, whose pod needs no ingress. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from common.control.isolation.protection import Protection
from common.control.plan import Apply, Step
from common.kube.resource import CRON_JOB
from common.resources.kind import CustomResource
from common.workload.network.egress import (
    Allowance,
    Endpoint,
    Opening,
    Reach,
    describe,
    dns_openings,
    reach_openings,
)
from common.workload.network.policies import EGRESS, INGRESS, ISOLATED, Policy, policy_manifest, wider_policies


class DrillStep(Step, frozen=True, kw_only=True):
    """Applies the CronJob of a drill. The planner adds the NetworkPolicy of its pods."""

    reach: Reach
    differences: tuple[str, ...] = ()
    """What the pods lack because they are isolated, as sentences without a full stop."""


def drill_protection(
    operator: str,
    owner: CustomResource,
    step: DrillStep,
    policies: Sequence[Policy],
    services: Mapping[Endpoint, Opening],
) -> Protection:
    """Return the protection of a drill. Its policy has the name of the CronJob."""
    assert isinstance(step.action, Apply)  # noqa: S101 - see drill_step
    cron_job = step.action.object
    name = cron_job["metadata"]["name"]
    pods = [cron_job["spec"]["jobTemplate"]["spec"]["template"]["metadata"]["labels"]]
    others = [policy for policy in policies if policy.name != name]
    allowance = Allowance.of(others, pods)
    openings = [*dns_openings(allowance), *reach_openings(step.reach, services, allowance)]
    rules = {INGRESS: [], EGRESS: [opening.rule for opening in openings]}
    policy = policy_manifest(operator, owner, name, {"matchLabels": {ISOLATED: name}}, rules)
    summary = f"NetworkPolicy {name} lets the drill reach: {describe(openings) or 'nothing'}"
    report = [summary, *wider_policies(others, pods, "the drill"), *step.differences]
    return Protection(CRON_JOB.kind, name, policy, report)


def is_drill_policy(policy: Policy, owner: CustomResource) -> bool:
    """Whether `drill_protection` has built a policy for this resource."""
    return policy.owner_uid == owner.metadata.uid and policy.selector == {"matchLabels": {ISOLATED: policy.name}}
