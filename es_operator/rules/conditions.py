"""What a person should know though nothing is wrong with the resource: each says how to make it go away."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.plan import Condition
from es_operator.api import v1
from es_operator.api.convert import DEFAULT_IMAGE
from es_operator.observation import EXCLUDED, Observation
from es_operator.rules.disks import at_their_limit
from es_operator.rules.outcome import listed
from es_operator.rules.security_conditions import security_remarks
from es_operator.rules.storage import missing_driver, missing_zones, storage_unknown
from es_operator.rules.upgrade import release
from es_operator.rules.volumes import cannot_grow
from es_operator.versions import oldest_tested, product

PUT_BACK = "put its node set back into the resource, and take it out later"
"""What only the resource can do for a node that has yet to give its shards away: no edit reaches it any more."""

_OF_2017 = "/docker-elasticsearch-kubernetes:"


def remarks(seen: Observation) -> Iterator[Condition]:
    """All that apply."""
    for remark in (
        ends_at_start, shut_out, unused_volumes, version, even_masters, zones, storage, full_disk, excluded,
        volume_growth, memory_mapping, old_version, fields, plain_text,
    ):  # fmt: skip
        condition = remark(seen)
        if condition is not None:
            yield condition
    yield from security_remarks(seen)


def ends_at_start(seen: Observation) -> Condition | None:
    """A setting that Elasticsearch refuses, most often. No other node follows, and the next edit replaces the pod.

    But for one whose node set was taken out of the resource: no edit reaches it any more.
    """
    pod = next((p for p in seen.pods if p.said and p.name not in seen.joined), None)
    if pod is None:
        return None
    reason = "SettingRefused" if "setting" in pod.said else "EndsAtStart"
    back = "" if seen.layout.group(pod.group) else f"; {PUT_BACK}"
    return Condition("ElasticsearchStarts", "False", reason, f"{pod.name}: {pod.said}{back}")


def shut_out(seen: Observation) -> Condition | None:
    """A node whose node set was taken out keeps its version. Once all others are newer they do not let it in again."""
    for pod in seen.pods:
        if seen.layout.group(pod.group) is not None or not pod.ready or pod.name in seen.joined:
            continue
        made = seen.workload(pod.group)
        runs = None if made is None else made.version
        if runs is not None and seen.runs and runs < seen.runs[0]:
            message = f"{pod.name} runs {runs}, and the others are newer and do not let it in: {PUT_BACK}"
            return Condition("NodesLetIn", "False", "OlderThanTheOthers", message)
    return None


def unused_volumes(seen: Observation) -> Condition | None:
    """A node set that is still being drained when its StatefulSet is deleted, as with the CRD, leaves only PVCs."""
    if seen.cluster is None or (seen.cluster.health is not None and seen.cluster.health.status != "red"):
        return None
    for claim in seen.claims:
        unused = seen.layout.group(claim.group) is None and seen.workload(claim.group) is None
        if unused and not (claim.drained or claim.waits or claim.terminating):
            message = (
                f"{claim.node} is not in the spec, and PVC {claim.name} may hold what the cluster lacks: {PUT_BACK}"
            )
            return Condition("VolumesInUse", "False", "NodeSetMissing", message)
    return None


def version(seen: Observation) -> Condition | None:
    """What keeps the nodes from the version that is asked for."""
    held = release(seen).held
    return None if held is None else Condition("VersionAsAsked", "False", held.code, held.message)


def even_masters(seen: Observation) -> Condition | None:
    """A majority of two is two: the second master makes an outage likelier, not less likely."""
    masters = len(seen.layout.masters)
    if masters > 2:
        return None
    needed = 3 - masters
    return Condition(
        "MasterLossSurvivable", "False", "TooFewMasters",
        f"the cluster stops when one of its {masters} master{'s' if masters > 1 else ''} does: {needed} more "
        f"{'is' if needed == 1 else 'are'} needed to survive the loss of one",
    )  # fmt: skip


def zones(seen: Observation) -> Condition | None:
    """Zones that this Kubernetes does not have: say precisely what it cannot give."""
    absent = missing_zones(seen)
    if not absent:
        return None
    required = any(g.zone in absent and g.node_set.zone_placement == "Required" for g in seen.layout.groups)
    outcome = "their nodes wait until one is" if required else "their nodes run on any machine instead"
    return Condition(
        "ZonesFound", "False", "NoMachineInZone",
        f"no machine has the label topology.kubernetes.io/zone with {listed(absent)}: {outcome}, and copies of a shard "
        "are spread over zones by name only",
    )  # fmt: skip


def storage(seen: Observation) -> Condition | None:
    """Volumes that this Kubernetes cannot make, or not any more."""
    driver = missing_driver(seen)
    if not seen.layout.zone_classes:
        return _of_another_class(seen)
    if driver is None and storage_unknown(seen):
        classes = sorted({group.storage_class for group in seen.layout.groups if group.storage_class})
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
        f"volumes by {seen.notes.provisioner} need the CSI driver {driver}, which is not installed here: new volumes "
        "are of the default StorageClass",
    )  # fmt: skip


def _of_another_class(seen: Observation) -> Condition | None:
    """No StatefulSet can be given another class, so whoever corrects a mistyped one would wait for ever."""
    for group in seen.layout.groups:
        live = seen.live(group)
        if live is not None and live.storage_size and live.storage_class != group.storage_class:
            made_of = f"the StorageClass {live.storage_class}" if live.storage_class else "the default StorageClass"
            return Condition(
                "StorageAsAsked", "False", "StorageClassStays",
                f"{group.name} has volumes of {made_of}, which cannot be changed: give its node set another name as "
                "well, and its shards move to new volumes",
            )  # fmt: skip
    return None


def full_disk(seen: Observation) -> Condition | None:
    """Elasticsearch protects itself so: clients get errors, and the health stays green."""
    if seen.cluster is None or not seen.cluster.full:
        return _nearly_full(seen)
    return Condition(
        "DisksHaveRoom", "False", "FloodStage",
        f"{listed(seen.cluster.full)} takes no writes, since a disk with a copy of it was nearly full: make volumes "
        "larger (storage.size), add nodes, or delete indices; then it takes writes again by itself",
    )  # fmt: skip


def _nearly_full(seen: Observation) -> Condition | None:
    if not (claims := at_their_limit(seen)):
        return None
    return Condition(
        "DisksHaveRoom", "False", "LowWatermark",
        f"{listed(claims)} is nearly full and cannot grow: raise storage.maxSize, if its StorageClass has "
        "allowVolumeExpansion; or add nodes, or delete indices",
    )  # fmt: skip


def excluded(seen: Observation) -> Condition | None:
    """The operator leaves it alone, so nobody else reminds of it."""
    if seen.cluster is None or not seen.cluster.exclusions.by_hand:
        return None
    staying = [n.name for n in seen.cluster.nodes if n.data and n.name not in seen.emptied]
    by_hand = [name for name in staying if seen.cluster.exclusions.is_by_hand(name)]
    if not by_hand:
        return None
    return Condition(
        "NodesTakeShards", "False", "ExcludedByHand",
        f"{listed(by_hand)} gets no shard: a person named it in {EXCLUDED}; set that to null when it may have some",
    )  # fmt: skip


def volume_growth(seen: Observation) -> Condition | None:
    """Only the person who made the StorageClass can let its volumes grow."""
    claim = cannot_grow(seen)
    if claim is None:
        return None
    return Condition(
        "VolumesAsAsked", "False", "VolumesCannotGrow",
        f"{claim.name} is too small, and the StorageClass {claim.storage_class} does not let volumes grow: set its "
        "allowVolumeExpansion if the driver can, or set the size back",
    )  # fmt: skip


def memory_mapping(seen: Observation) -> Condition | None:
    """Off unless allowed: it needs a kernel setting on every machine."""
    if seen.hub.allow_mmap:
        return None
    way = "spec.allowMmap" if seen.resource == v1.RESOURCE else "spec.allowMmap of data.triad.dev/v1"
    return Condition(
        "MemoryMapped", "False", "NotAllowed",
        "indices are read without memory mapping, which needs no kernel setting; where vm.max_map_count is at least "
        f"262144 (1048576 from 8.16 on) on every machine, {way} makes searches faster",
    )  # fmt: skip


def old_version(seen: Observation) -> Condition | None:
    """Versions that nobody tried."""
    if seen.version is None or seen.version >= (tested := oldest_tested(seen.version)):
        return None
    said = f"{product(seen.version)} {seen.version} is older than {tested}, the oldest that is tested"
    if _OF_2017 in (seen.hub.image or ""):
        said += f", and its image is laid out for the operator of 2017 alone: {DEFAULT_IMAGE} reads its data"
    return Condition("VersionTested", "False", "OlderThanTested", said)


def fields(seen: Observation) -> Condition | None:
    """Fields of an older type that are set and do nothing yet: named, never silently ignored."""
    if not seen.notes.not_acted_on:
        return None
    return Condition(
        "FieldsNotActedOn", "True", "NotActedOn",
        f"set, but nothing is done about it: {', '.join(seen.notes.not_acted_on)}",
    )  # fmt: skip


def plain_text(seen: Observation) -> Condition | None:
    """Whoever may read the resource reads the key."""
    if not seen.notes.plain_text_keys:
        return None
    needed = any("repo-authentication" in key for key in seen.notes.plain_text_keys)
    instead = "; snapshots go on without keys where nodes have an instance role, else move to data.triad.dev/v1"
    return Condition(
        "CredentialsInSecrets", "False", "PlainText",
        f"{', '.join(seen.notes.plain_text_keys)} stands in the resource in plain text: take it out and change it; "
        f"whoever may read the resource knows it{instead * needed}",
    )  # fmt: skip
