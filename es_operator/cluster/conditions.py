"""Advisory conditions. Each reports something that the user should know, and how to fix it."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, SpecFinding, format_names
from common.sdk.control import failing_condition
from common.sdk.recovery import DISMISS_ANNOTATION
from es_operator.api import v1
from es_operator.api.enterprises_v1 import DEFAULT_IMAGE
from es_operator.api.privileges import unknown_privileges
from es_operator.api.security_plugin import unknown_action_groups
from es_operator.api.versions import oldest_tested, product_name
from es_operator.cluster.environment import ECK_CONDITION
from es_operator.cluster.observation import Observation
from es_operator.cluster.validation import NO_HOT_TIER, lacks_hot_tier
from es_operator.membership.bootstrap import initial_masters
from es_operator.node_attributes.rules import node_attributes_condition
from es_operator.settings.observation import EXCLUDE_SETTING
from es_operator.settings.restriction_rules import writable_condition
from es_operator.settings.restriction_warnings import restrictive_node_settings
from es_operator.tls.conditions import certificate_problems
from es_operator.tls.mode import tls_change_error, tls_unsupported_reason
from es_operator.upgrade.rules import target_release
from es_operator.volumes.disks import disk_condition
from es_operator.volumes.storage_classes import unavailable_storage_class
from es_operator.workload.memory import is_memory_bounded
from es_operator.workload.objects import defers_settings

RESTORE_NODE_SET_ADVICE = "Add its node set back to the spec, and remove it later."
"""Edits do not reach a node whose node set was removed, although it may still hold shards."""
_LEGACY_IMAGE = "/docker-elasticsearch-kubernetes:"


def advisory_conditions(observed: Observation) -> Iterator[Condition]:
    """Yield every advisory condition that applies."""
    checks = (
        startup_failure,
        rejected_node,
        unused_volumes,
        unmigrated_eck_data,
        blocked_upgrade,
        too_few_masters,
        missing_hot_tier,
        unavailable_zones,
        node_attributes_condition,
        unavailable_storage_class,
        disk_condition,
        writable_condition,
        restrictive_node_settings,
        manual_exclusions,
        unbounded_memory,
        mmap_disabled,
        untested_version,
        ignored_legacy_fields,
        plaintext_credentials,
        encryption,
        *((certificate_problems, user_problems) if observed.tls.config.secured else ()),
    )
    return filter(None, (check(observed) for check in checks))


def startup_failure(observed: Observation) -> Condition | None:
    """Report a node that exits at startup, usually because Elasticsearch rejects a setting.

    The rolling restart stops, and the next edit replaces the pod unless its node set was removed from the spec.
    """
    pod = next((p for p in observed.pods if p.exit_error and not p.terminating and p.name not in observed.joined), None)
    if pod is None:
        return None
    reason = "SettingRefused" if "setting" in pod.exit_error else "EndsAtStart"
    advice = "" if observed.layout.group(pod.group) else f". {RESTORE_NODE_SET_ADVICE}"
    return Condition("ElasticsearchStarts", "False", reason, f"{pod.name}: {pod.exit_error}{advice}")


def rejected_node(observed: Observation) -> Condition | None:
    """Report a node that cannot rejoin because its node set was removed and it kept its old version."""
    for pod in observed.pods:
        if observed.layout.group(pod.group) is not None or not pod.ready or pod.name in observed.joined:
            continue
        workload = observed.workload(pod.group)
        runs = None if workload is None else workload.version
        if runs is not None and observed.running_versions and runs < observed.running_versions[0]:
            message = f"{pod.name} runs {runs} and cannot join the newer nodes. {RESTORE_NODE_SET_ADVICE}"
            return Condition("NodesLetIn", "False", "OlderThanTheOthers", message)
    return None


def unused_volumes(observed: Observation) -> Condition | None:
    """Report PVCs left by a node set whose StatefulSet was deleted during its drain, for example with the CRD."""
    if observed.cluster is None or (observed.cluster.health is not None and observed.cluster.health.status != "red"):
        return None
    if not observed.cluster_uuid and initial_masters(observed):
        return None  # a new cluster lacks no data, and the PVCs of abandoned initial masters are empty
    for pvc in observed.claims:
        unused = observed.layout.group(pvc.group) is None and observed.workload(pvc.group) is None
        if unused and not (pvc.drained or pvc.waits or pvc.terminating):
            message = f"{pvc.node} is not in the spec, but PVC {pvc.name} may hold data that the cluster lacks"
            return Condition("VolumesInUse", "False", "NodeSetMissing", f"{message}. {RESTORE_NODE_SET_ADVICE}")
    return None


def unmigrated_eck_data(observed: Observation) -> Condition | None:
    """Report a cluster that started empty next to the PVCs of an ECK cluster, which its user may expect it to use."""
    restored = observed.was_restored or observed.initial_restore_phase
    if not observed.environment.eck_pvcs or restored or observed.meta.annotations.get(DISMISS_ANNOTATION) == "true":
        return None
    message = (
        f"The cluster does not use the data of the ECK cluster {observed.key.name}, which is in PVC "
        f"{format_names(observed.environment.eck_pvcs)}. Delete this cluster and run `triad migrate`, or restore a "
        f"snapshot of that one. To keep this cluster as it is, set the annotation {DISMISS_ANNOTATION}=true."
    )
    return Condition(ECK_CONDITION, "False", "EckVolumesExist", message)


def blocked_upgrade(observed: Observation) -> Condition | None:
    """Report why the nodes do not get the requested version."""
    blocker = target_release(observed).blocker
    if blocker is None:
        return None
    message = blocker.message
    if any(defers_settings(observed, group) for group in observed.layout.groups):
        message = (
            f"{message.removesuffix('.')}. Edits of config, plugins and javaOptions wait with the version. "
            "To apply them first, revert spec.version."
        )
    return Condition("VersionAsAsked", "False", blocker.code, message)


def too_few_masters(observed: Observation) -> Condition | None:
    """Report fewer than three masters. A quorum of two is two, so a second master makes an outage more likely."""
    masters = len(observed.layout.masters)
    if masters > 2:
        return None
    message = f"Losing one master stops the cluster, which has only {masters}. Add {3 - masters} more to tolerate that."
    return Condition("MasterLossSurvivable", "False", "TooFewMasters", message)


def missing_hot_tier(observed: Observation) -> Condition | None:
    """Report a running cluster without the hot tier. A new one is rejected."""
    return Condition("DataStreamsAllocatable", "False", "NoHotTier", NO_HOT_TIER) if lacks_hot_tier(observed) else None


def unavailable_zones(observed: Observation) -> Condition | None:
    """Report zones that have no Kubernetes node."""
    known = None if observed.environment.offline else observed.environment.zones
    absent = [zone for zone in observed.layout.zones if known is not None and zone not in known]
    if not absent:
        return None
    required = any(g.zone in absent and g.node_set.zone_placement == "Required" for g in observed.layout.groups)
    outcome = "stay pending until one is labeled" if required else "run on any node instead"
    return Condition(
        "ZonesFound",
        "False",
        "NoMachineInZone",
        f"No Kubernetes node has the label topology.kubernetes.io/zone with the value {format_names(absent)}. The "
        f"affected pods {outcome}, and shard copies are spread across zones in name only.",
    )


def manual_exclusions(observed: Observation) -> Condition | None:
    """Report nodes that a user excluded from allocation. The operator never removes such an exclusion."""
    if observed.cluster is None or not observed.cluster.exclusions.manual:
        return None
    staying = [n.name for n in observed.cluster.nodes if n.data and n.name not in observed.draining]
    manual = [name for name in staying if observed.cluster.exclusions.is_manual(name)]
    if not manual:
        return None
    return Condition(
        "NodesTakeShards",
        "False",
        "ExcludedByHand",
        f"No shards are allocated to {format_names(manual)} because of a manual entry in {EXCLUDE_SETTING}. Set "
        "it to null to allow them again.",
    )


def unbounded_memory(observed: Observation) -> Condition | None:
    """Report nodes that size their heap from the memory of their Kubernetes node."""
    unbounded = [s.name for s in observed.hub.node_sets if s.count and not is_memory_bounded(s)]
    if not unbounded or observed.version is None or not observed.version.has_automatic_heap_sizing:
        return None
    message = (
        f"Node set {', '.join(unbounded)} has no memory limit, so each pod takes half or more of its Kubernetes node's "
        "memory. Set resources.limits.memory."
    )
    return Condition("MemoryLimited", "False", "NoMemoryLimit", message)


def mmap_disabled(observed: Observation) -> Condition | None:
    """Report that memory mapping is off. That is the default, because it needs a kernel setting on every host."""
    if observed.hub.allow_mmap:
        return None
    field = "spec.allowMmap" if observed.resource == v1.RESOURCE else "spec.allowMmap of data.triad.dev/v1"
    return Condition(
        "MemoryMapped",
        "False",
        "NotAllowed",
        "Memory mapping is disabled, so no kernel setting is needed. If vm.max_map_count is at least 262144 "
        f"(1048576 from 8.16) on every Kubernetes node, set {field} for faster searches.",
    )


def untested_version(observed: Observation) -> Condition | None:
    """Report a version that is older than any tested one."""
    if observed.version is None or observed.version >= (tested := oldest_tested(observed.version)):
        return None
    message = f"{product_name(observed.version)} {observed.version} is older than the oldest tested version, {tested}"
    if _LEGACY_IMAGE in (observed.hub.image or ""):
        message += f". Its image works only with the legacy operator. Use {DEFAULT_IMAGE}, which can read its data."
    return Condition("VersionTested", "False", "OlderThanTested", message)


def ignored_legacy_fields(observed: Observation) -> Condition | None:
    """Report legacy fields that are set but have no effect."""
    if not observed.legacy_options.ignored:
        return None
    message = f"These fields are set but have no effect: {', '.join(observed.legacy_options.ignored)}"
    return Condition("FieldsNotActedOn", "True", "NotActedOn", message)


def plaintext_credentials(observed: Observation) -> Condition | None:
    """Report credentials that are stored in the resource in plain text."""
    if not observed.legacy_options.plaintext_credentials:
        return None
    fields = observed.legacy_options.plaintext_credentials
    message = f"Anyone who can read the resource can read {', '.join(fields)} in plain text."
    message += " Remove and rotate the credentials."
    if any("repo-authentication" in key for key in fields):
        message += " Snapshots work without keys if the nodes have an instance role;"
        message += " otherwise move to data.triad.dev/v1."
    return Condition("CredentialsInSecrets", "False", "PlainText", message)


def encryption(observed: Observation) -> Condition:
    """Report whether the cluster uses TLS, and if not, why."""
    change_error = tls_change_error(observed.hub.tls, observed.tls.config)
    if observed.tls.config.secured:
        found = (SpecFinding("KeptAsMade", change_error, "spec.tls", error=False),) if change_error else ()
        if observed.tls.config.plain_http:
            message = f"Clients send passwords and data without TLS. Traffic between nodes is encrypted. {change_error}"
            return Condition("Encrypted", "False", "KeptAsMade" if change_error else "PlainHTTP", message.strip())
        return Condition("Encrypted", "True", "KeptAsMade" if change_error else "ByTLS", change_error, found)
    plain = "Connections use plain HTTP and need no password"
    if observed.hub.tls.mode == "Off":
        return Condition("Encrypted", "False", "TurnedOff", plain)
    if why := tls_unsupported_reason(observed.version, observed.hub.image):
        return Condition("Encrypted", "False", "VersionWithout", f"{plain}: {why}")
    fixed = "The cluster was created without TLS. To use TLS, restore a snapshot into a new cluster."
    return Condition("Encrypted", "False", "KeptAsMade", f"{plain}. {change_error or fixed}")


def user_problems(observed: Observation) -> Condition | None:
    """Report missing passwords, and unknown privileges, which make a role unusable."""
    if observed.auth.problems:
        message = f"{format_names(observed.auth.problems)}. Users that already have a password keep it."
        return failing_condition("UsersAsAsked", [SpecFinding("PasswordMissing", message, "spec.auth")])
    find = unknown_privileges
    effect = "Elasticsearch returns 400 unless it knows the name"
    if observed.hub.distribution == "opensearch":
        find = unknown_action_groups
        effect = "It grants nothing unless an action group has that name"
    if observed.hub.auth and (unknown := find(observed.hub.auth)):
        message = f"Unknown privilege: {format_names(unknown)}. {effect}."
        return Condition("UsersAsAsked", "False", "PrivilegeUnknown", message)
    return None
