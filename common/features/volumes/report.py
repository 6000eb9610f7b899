"""The conditions and the metric of a cluster's volumes. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.plan import Condition, Plan, Reason, SpecFinding
from common.control.verdict import failing_condition
from common.features.volumes import expansion, moves
from common.features.volumes.expansion import Volume
from common.features.volumes.observation import Volumes
from common.kube.quantity import format_bytes
from common.text import format_names

VOLUMES_AS_ASKED = "VolumesAsAsked"
VOLUMES_HAVE_ROOM = "VolumesHaveRoom"
STORAGE_CLASS_EXISTS = "StorageClassExists"
MAX_SIZE_IN_EFFECT = "MaxSizeInEffect"
VOLUME_CONDITIONS = (VOLUMES_AS_ASKED, VOLUMES_HAVE_ROOM, STORAGE_CLASS_EXISTS, MAX_SIZE_IN_EFFECT)


def report(volumes: Volumes) -> Plan:
    """Return a plan with only conditions and metrics."""
    all_volumes = expansion.each_volume(volumes)
    conditions = (_unmet_spec(volumes), _lack_of_room(all_volumes), _missing_class(volumes), _low_max_size(volumes))
    return Plan(conditions=tuple(filter(None, conditions)), metrics=_usage_metrics(all_volumes))


def volume_blocker(conditions: Sequence[Condition]) -> Reason | None:
    """Return why these conditions say that the volumes cannot follow the spec."""
    found = (finding for one in conditions if one.type == VOLUMES_AS_ASKED for finding in one.findings)
    return next((Reason(finding.reason, finding.message, finding.field) for finding in found), None)


def _unmet_spec(volumes: Volumes) -> Condition | None:
    found = [SpecFinding(problem.code, problem.message, problem.field) for problem in volumes.move_problems]
    if (unsupported := expansion.unsupported_expansion(volumes)) is not None:
        found.append(SpecFinding(unsupported.code, unsupported.message, unsupported.field, error=False))
    return failing_condition(VOLUMES_AS_ASKED, list(dict.fromkeys(found))) if found else None


def _lack_of_room(all_volumes: Sequence[Volume]) -> Condition | None:
    exhausted = [volume for volume in all_volumes if volume.is_exhausted]
    if not exhausted:
        return None
    remedy = f"Raise {exhausted[0].group.fields.max_size}"
    if exhausted[0].max_size < exhausted[0].group.max_size:
        remedy = "Ask the owner of the cluster's class to raise limits.maxVolumeSize"
    if fixed := next((volume.pvc for volume in exhausted if not volume.expandable), None):
        remedy = f"StorageClass {fixed.storage_class} does not allow expansion; move to another class"
    message = f"PVC {format_names([volume.pvc.name for volume in exhausted])} is nearly full and cannot grow. {remedy}"
    return Condition(VOLUMES_HAVE_ROOM, "False", "MaxSizeReached", message)


def _missing_class(volumes: Volumes) -> Condition | None:
    """This is only a warning: the class may be part of the same release, or name static PersistentVolumes."""
    for group in volumes.groups:
        missing = moves.missing_class(group, volumes.classes)
        if missing is not None and group.lacks_volumes and missing not in volumes.move_problems:
            finding = SpecFinding(missing.code, missing.message, missing.field, error=False)
            return failing_condition(STORAGE_CLASS_EXISTS, [finding])
    return None


def _low_max_size(volumes: Volumes) -> Condition | None:
    """This is only a warning, because a size above the maximum may be the remedy for a full volume."""
    for group in volumes.groups:
        if group.volume is not None and 0 < group.max_size < group.volume.size:
            field = group.fields.max_size
            message = (
                f"{field}: {format_bytes(group.max_size)} is less than the size of {format_bytes(group.volume.size)}, "
                "so no volume grows. Raise it above the size, or remove it"
            )
            return failing_condition(MAX_SIZE_IN_EFFECT, [SpecFinding("MaxSizeBelowSize", message, field, error=False)])
    return None


def _usage_metrics(all_volumes: Sequence[Volume]) -> dict[str, float]:
    """Return the usage of the fullest volume, as a share of the size that it can grow to."""
    ratios = [
        volume.usage.used / max(volume.pvc.capacity, volume.max_size if volume.expandable else 0)
        for volume in all_volumes
        if volume.usage.used is not None and volume.pvc.capacity
    ]
    return {"volume_usage_ratio": round(max(ratios), 6)} if ratios else {}
