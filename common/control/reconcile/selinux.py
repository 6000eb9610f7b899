"""Keeps a Job that runs next to a member from locking that member out of its volume on a node with SELinux.

The runtime gives each pod random categories, and relabels the volumes that it mounts, even with a read-only mount. The
member's categories are unknown, so the Job gets none: every container may use files with the level s0.
Sources: kubelet, makeMounts; opencontainers/selinux, label.Relabel, which uses that level for shared volumes.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.control.metadata.manifests import BUILT_HASH
from common.control.operator import World
from common.control.plan import Apply, Manifest, Plan, Step
from common.json_types import JsonDict, JsonMapping
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.discovery import OPENSHIFT_GROUP, kubernetes_version, serves_group
from common.kube.resource import CRON_JOB, JOB
from common.workload.mounts import walk
from common.workload.pod_template import as_mapping, as_mappings, merge_pod_template

SHARED_LEVEL = "s0"
CHANGE_POLICY_SINCE = (1, 33)
"""Earlier API servers reject or drop `seLinuxChangePolicy`."""
_POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name"


async def with_shared_level(plan: Plan, world: World) -> Plan:
    """Give the level to the Jobs of a plan that need it. OpenShift has one level for all pods of a namespace."""
    if world.assigns_uids or not any(map(_manifest_to_change, plan.steps)):
        return plan
    context: JsonDict = {"seLinuxOptions": {"level": SHARED_LEVEL}}
    if world.lookup is not None:
        if await serves_group(world.lookup, OPENSHIFT_GROUP):
            return plan
        if await kubernetes_version(world.lookup) >= CHANGE_POLICY_SINCE:
            # From 1.37, a pod with a level otherwise needs a mount of its own, and waits for the member to unmount.
            context["seLinuxChangePolicy"] = "Recursive"
    return replace(plan, steps=tuple(_with_context(step, context) for step in plan.steps))


def _manifest_to_change(step: Step) -> Manifest | None:
    """A level that the user has set is left alone. The Job inherits that of the members."""
    if not isinstance(step.action, Apply) or step.action.object["kind"] not in (JOB.kind, CRON_JOB.kind):
        return None
    manifest = step.action.object
    job = manifest["spec"].get("jobTemplate", manifest)
    pod = job["spec"]["template"]["spec"]
    has_level = any(path[-2:] == ("seLinuxOptions", "level") for path, _ in walk(pod))
    return manifest if _runs_next_to_member(pod) and not has_level else None


def _runs_next_to_member(pod: JsonMapping) -> bool:
    affinity = as_mapping(as_mapping(pod.get("affinity")).get("podAffinity"))
    terms = as_mappings(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"))
    selectors = (as_mapping(term.get("labelSelector")) for term in terms)
    return any(_POD_NAME_LABEL in as_mapping(selector.get("matchLabels")) for selector in selectors)


def _with_context(step: Step, context: JsonMapping) -> Step:
    if (manifest := _manifest_to_change(step)) is None:
        return step
    spec = manifest["spec"]
    if manifest["kind"] == CRON_JOB.kind:
        changed = {**manifest, "spec": {**spec, "jobTemplate": _job_with_context(spec["jobTemplate"], context)}}
    else:
        changed = _job_with_context(_with_built_hash(manifest), context)
    return replace(step, action=replace(step.action, object=changed))


def _job_with_context(job: JsonMapping, context: JsonMapping) -> JsonDict:
    template = merge_pod_template(job["spec"]["template"], {"spec": {"securityContext": context}})
    return {**job, "spec": {**job["spec"], "template": template}}


def _with_built_hash(job: Manifest) -> Manifest:
    """A rule compares it with the hash of the Job that it would build now."""
    digest = with_applied_hash(job)["metadata"]["annotations"][APPLIED_HASH]
    annotations = {BUILT_HASH: digest, **as_mapping(job["metadata"].get("annotations"))}
    return {**job, "metadata": {**job["metadata"], "annotations": annotations}}
