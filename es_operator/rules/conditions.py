"""Advisory conditions. Each reports something that the user should know, and how to fix it."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.condition import timestamp
from common.control.outcome import format_names
from common.control.plan import Condition
from es_operator.api import v1
from es_operator.api.enterprises_v1 import DEFAULT_IMAGE
from es_operator.api.privileges import unknown_privileges
from es_operator.api.versions import oldest_tested, product_name
from es_operator.objects.storage import missing_csi_driver, storage_classes_unreadable
from es_operator.observation.cluster import Observation
from es_operator.observation.settings import EXCLUDE_SETTING
from es_operator.rules.storage import pvcs_at_max_size, unexpandable_pvc
from es_operator.rules.tls_mode import tls_change_error, tls_unsupported_reason
from es_operator.rules.upgrade import target_release

RESTORE_NODE_SET_ADVICE = "put its node set back into the resource, and take it out later"
"""What only the resource can do for a node that has yet to give its shards away: no edit reaches it any more."""
_LEGACY_IMAGE = "/docker-elasticsearch-kubernetes:"


def advisory_conditions(observed: Observation) -> Iterator[Condition]:
    """All that apply."""
    for check in (
        startup_failure,
        rejected_node,
        unused_volumes,
        blocked_upgrade,
        too_few_masters,
        unavailable_zones,
        unavailable_storage_class,
        flood_stage,
        manual_exclusions,
        unexpandable_volumes,
        mmap_disabled,
        untested_version,
        ignored_legacy_fields,
        plaintext_credentials,
    ):
        condition = check(observed)
        if condition is not None:
            yield condition
    yield from _security_conditions(observed)


def startup_failure(observed: Observation) -> Condition | None:
    """A setting that Elasticsearch refuses, most often. No other node follows, and the next edit replaces the pod.

    But for one whose node set was taken out of the resource: no edit reaches it any more.
    """
    pod = next((p for p in observed.pods if p.said and p.name not in observed.joined), None)
    if pod is None:
        return None
    reason = "SettingRefused" if "setting" in pod.said else "EndsAtStart"
    back = "" if observed.layout.group(pod.group) else f"; {RESTORE_NODE_SET_ADVICE}"
    return Condition("ElasticsearchStarts", "False", reason, f"{pod.name}: {pod.said}{back}")


def rejected_node(observed: Observation) -> Condition | None:
    """A node whose node set was taken out keeps its version. Once all others are newer they do not let it in again."""
    for pod in observed.pods:
        if observed.layout.group(pod.group) is not None or not pod.ready or pod.name in observed.joined:
            continue
        workload = observed.workload(pod.group)
        runs = None if workload is None else workload.version
        if runs is not None and observed.running_versions and runs < observed.running_versions[0]:
            message = (
                f"{pod.name} runs {runs}, and the others are newer and do not let it in: {RESTORE_NODE_SET_ADVICE}"
            )
            return Condition("NodesLetIn", "False", "OlderThanTheOthers", message)
    return None


def unused_volumes(observed: Observation) -> Condition | None:
    """A node set that is still being drained when its StatefulSet is deleted, as with the CRD, leaves only PVCs."""
    if observed.cluster is None or (observed.cluster.health is not None and observed.cluster.health.status != "red"):
        return None
    for claim in observed.claims:
        unused = observed.layout.group(claim.group) is None and observed.workload(claim.group) is None
        if unused and not (claim.drained or claim.waits or claim.terminating):
            message = (
                f"{claim.node} is not in the spec, and PVC {claim.name} may hold what the cluster lacks: "
                f"{RESTORE_NODE_SET_ADVICE}"
            )
            return Condition("VolumesInUse", "False", "NodeSetMissing", message)
    return None


def blocked_upgrade(observed: Observation) -> Condition | None:
    """What keeps the nodes from the version that is asked for."""
    blocker = target_release(observed).blocker
    return None if blocker is None else Condition("VersionAsAsked", "False", blocker.code, blocker.message)


def too_few_masters(observed: Observation) -> Condition | None:
    """A majority of two is two: the second master makes an outage likelier, not less likely."""
    masters = len(observed.layout.masters)
    if masters > 2:
        return None
    needed = 3 - masters
    return Condition(
        "MasterLossSurvivable", "False", "TooFewMasters",
        f"the cluster stops when one of its {masters} master{'s' if masters > 1 else ''} does: {needed} more "
        f"{'is' if needed == 1 else 'are'} needed to survive the loss of one",
    )  # fmt: skip


def unavailable_zones(observed: Observation) -> Condition | None:
    """Zones that this Kubernetes does not have: say precisely what it cannot give."""
    absent = missing_zones(observed)
    if not absent:
        return None
    required = any(g.zone in absent and g.node_set.zone_placement == "Required" for g in observed.layout.groups)
    outcome = "their nodes wait until one is" if required else "their nodes run on any machine instead"
    return Condition(
        "ZonesFound", "False", "NoMachineInZone",
        f"no machine has the label topology.kubernetes.io/zone with {format_names(absent)}: {outcome}, and copies of "
        "a shard are spread over zones by name only",
    )  # fmt: skip


def unavailable_storage_class(observed: Observation) -> Condition | None:
    """Volumes that this Kubernetes cannot make, or not any more."""
    driver = missing_csi_driver(observed)
    if not observed.layout.zone_classes:
        return _changed_storage_class(observed)
    if driver is None and storage_classes_unreadable(observed):
        classes = sorted({group.storage_class for group in observed.layout.groups if group.storage_class})
        return Condition(
            "StorageAsAsked",
            "Unknown",
            "StorageClassesNotReadable",
            "The operator may not list StorageClasses or CSIDrivers, so it creates no StorageClass. "
            f"Ask a cluster administrator to create these if they do not exist: {', '.join(classes)}",
        )
    if driver is None:
        return None
    return Condition(
        "StorageAsAsked", "False", "ProvisionerMissing",
        f"volumes by {observed.notes.provisioner} need the CSI driver {driver}, which is not installed here: new "
        "volumes are of the default StorageClass",
    )  # fmt: skip


def _changed_storage_class(observed: Observation) -> Condition | None:
    """No StatefulSet can be given another class, so whoever corrects a mistyped one would wait for ever."""
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        if existing is not None and existing.storage_size and existing.storage_class != group.storage_class:
            made_of = (
                f"the StorageClass {existing.storage_class}" if existing.storage_class else "the default StorageClass"
            )
            return Condition(
                "StorageAsAsked", "False", "StorageClassStays",
                f"{group.name} has volumes of {made_of}, which cannot be changed: give its node set another name as "
                "well, and its shards move to new volumes",
            )  # fmt: skip
    return None


def flood_stage(observed: Observation) -> Condition | None:
    """Elasticsearch protects itself so: clients get errors, and the health stays green."""
    if observed.cluster is None or not observed.cluster.full:
        return _low_watermark(observed)
    return Condition(
        "DisksHaveRoom", "False", "FloodStage",
        f"{format_names(observed.cluster.full)} takes no writes, since a disk with a copy of it was nearly full: "
        "make volumes larger (storage.size), add nodes, or delete indices; then it takes writes again by itself",
    )  # fmt: skip


def _low_watermark(observed: Observation) -> Condition | None:
    if not (claims := pvcs_at_max_size(observed)):
        return None
    return Condition(
        "DisksHaveRoom", "False", "LowWatermark",
        f"{format_names(claims)} is nearly full and cannot grow: raise storage.maxSize, if its StorageClass has "
        "allowVolumeExpansion; or add nodes, or delete indices",
    )  # fmt: skip


def manual_exclusions(observed: Observation) -> Condition | None:
    """The operator leaves it alone, so nobody else reminds of it."""
    if observed.cluster is None or not observed.cluster.exclusions.manual:
        return None
    staying = [n.name for n in observed.cluster.nodes if n.data and n.name not in observed.draining]
    manual = [name for name in staying if observed.cluster.exclusions.is_manual(name)]
    if not manual:
        return None
    return Condition(
        "NodesTakeShards", "False", "ExcludedByHand",
        f"{format_names(manual)} gets no shard: a person named it in {EXCLUDE_SETTING}; set that to null when it may "
        "have some",
    )  # fmt: skip


def unexpandable_volumes(observed: Observation) -> Condition | None:
    """Only the person who made the StorageClass can let its volumes grow."""
    claim = unexpandable_pvc(observed)
    if claim is None:
        return None
    return Condition(
        "VolumesAsAsked", "False", "VolumesCannotGrow",
        f"{claim.name} is too small, and the StorageClass {claim.storage_class} does not let volumes grow: set its "
        "allowVolumeExpansion if the driver can, or set the size back",
    )  # fmt: skip


def mmap_disabled(observed: Observation) -> Condition | None:
    """Off unless allowed: it needs a kernel setting on every machine."""
    if observed.hub.allow_mmap:
        return None
    way = "spec.allowMmap" if observed.resource == v1.RESOURCE else "spec.allowMmap of data.triad.dev/v1"
    return Condition(
        "MemoryMapped", "False", "NotAllowed",
        "indices are read without memory mapping, which needs no kernel setting; where vm.max_map_count is at least "
        f"262144 (1048576 from 8.16 on) on every machine, {way} makes searches faster",
    )  # fmt: skip


def untested_version(observed: Observation) -> Condition | None:
    """Versions that nobody tried."""
    if observed.version is None or observed.version >= (tested := oldest_tested(observed.version)):
        return None
    message = f"{product_name(observed.version)} {observed.version} is older than {tested}, the oldest that is tested"
    if _LEGACY_IMAGE in (observed.hub.image or ""):
        message += f", and its image is laid out for the operator of 2017 alone: {DEFAULT_IMAGE} reads its data"
    return Condition("VersionTested", "False", "OlderThanTested", message)


def ignored_legacy_fields(observed: Observation) -> Condition | None:
    """Fields of an older type that are set and do nothing yet: named, never silently ignored."""
    if not observed.notes.ignored:
        return None
    return Condition(
        "FieldsNotActedOn", "True", "NotActedOn",
        f"set, but nothing is done about it: {', '.join(observed.notes.ignored)}",
    )  # fmt: skip


def plaintext_credentials(observed: Observation) -> Condition | None:
    """Whoever may read the resource reads the key."""
    if not observed.notes.plaintext_credentials:
        return None
    needed = any("repo-authentication" in key for key in observed.notes.plaintext_credentials)
    instead = "; snapshots go on without keys where nodes have an instance role, else move to data.triad.dev/v1"
    return Condition(
        "CredentialsInSecrets", "False", "PlainText",
        f"{', '.join(observed.notes.plaintext_credentials)} stands in the resource in plain text: take it out and "
        f"change it; whoever may read the resource knows it{instead * needed}",
    )  # fmt: skip


def missing_zones(observed: Observation) -> list[str]:
    """Zones that no machine is labelled with."""
    if observed.around.offline or observed.around.zones is None:
        return []
    return [z for z in observed.layout.zones if z not in observed.around.zones]


def _security_conditions(observed: Observation) -> Iterator[Condition]:
    """All that apply."""
    yield encryption(observed)
    if observed.tls.config.secured:
        yield from (c for c in (certificate_problems(observed), user_problems(observed)) if c is not None)


def encryption(observed: Observation) -> Condition:
    """Whether it is, and why not: a cluster keeps what it was made with."""
    change_error = tls_change_error(observed.hub.tls, observed.tls.config)
    if observed.tls.config.secured:
        return Condition("Encrypted", "True", "KeptAsMade" if change_error else "ByTLS", change_error)
    plain = "connections are plain HTTP and need no password"
    if observed.hub.tls.mode == "Off":
        return Condition("Encrypted", "False", "TurnedOff", plain)
    if why := tls_unsupported_reason(observed.version, observed.hub.image):
        return Condition("Encrypted", "False", "VersionWithout", f"{plain}: {why}")
    return Condition(
        "Encrypted", "False", "KeptAsMade",
        f"{plain}: "
        f"{change_error or 'the cluster was made without TLS and stays so; restore a snapshot into a new one'}",
    )  # fmt: skip


def certificate_problems(observed: Observation) -> Condition | None:
    """One that cannot be used, or that nobody renewed in time."""
    if observed.tls.problems:
        return Condition(
            "CertificatesAsAsked", "False", "CertificateUnusable", f"{observed.tls.problems[0]}; the former one stays"
        )
    if observed.tls.expires_soon(observed.now):
        message = f"the first of the certificates expires at {timestamp(observed.tls.expires)}: renew it"
        return Condition("CertificatesAsAsked", "False", "CertificateExpires", message)
    return None


def user_problems(observed: Observation) -> Condition | None:
    """Passwords that are missing, and privileges that no version knows: such a role lets nobody do anything."""
    if observed.auth.problems:
        message = f"{format_names(observed.auth.problems)}; who had a password before keeps it"
        return Condition("UsersAsAsked", "False", "PasswordMissing", message)
    odd = unknown_privileges(observed.hub.auth) if observed.hub.auth else ()
    if odd:
        message = (
            f"{format_names(odd)}: no privilege known here; where Elasticsearch has none of that name either, it "
            "answers 400"
        )
        return Condition("UsersAsAsked", "False", "PrivilegeUnknown", message)
    return None
