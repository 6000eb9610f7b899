"""Mistakes in the settings that all applications share, and the verdict on each."""

from typing import NamedTuple

from tests.conformance.verdicts.clusters import EXISTING_SECRET


class BadEdit(NamedTuple):
    setting: str
    value: object
    reason: str
    remedy: str
    """The part of the message that says what to correct."""
    field: str | None = ""
    """The rest of the path that `triad plan` names, after that of the setting. None if only the message has one."""
    severity: str = "error"
    blocked: bool = False
    """Whether `triad plan` also says that the accepted edit is not carried out."""


def window(**fields):
    return [{"schedule": "0 2 * * sat", "duration": "4h", **fields}]


def volume(**source):
    return {"volumes": [{"name": "extra", **source}]}


def copy(schedule, bucket):
    return {"copy": {"schedule": schedule, "destination": {"bucket": bucket}}}


RESOURCES = {
    "memory limit in millibytes": BadEdit(
        "resources",
        {"limits": {"memory": "512m"}},
        "InvalidSpec",
        "512m is 0.512 bytes, because m means thousandths. Did you mean 512Mi?",
        ".limits.memory",
    ),
    "memory request in millibytes": BadEdit(
        "resources",
        {"requests": {"memory": "512m"}},
        "ImplausibleValue",
        "512m is 0.512 bytes, because m means thousandths. Did you mean 512Mi?",
        ".requests.memory",
        "warning",
    ),
    "CPU request without a unit": BadEdit(
        "resources",
        {"requests": {"cpu": "500"}},
        "InvalidSpec",
        "500 is 500 cores. Did you mean 500m?",
        ".requests.cpu",
    ),
    "request above the limit": BadEdit(
        "resources",
        {"requests": {"memory": "4Gi"}, "limits": {"memory": "2Gi"}},
        "InvalidSpec",
        "4Gi is more than the limit of 2Gi. Lower the request, or raise the limit.",
        ".requests.memory",
    ),
}

STORAGE = {
    "volume size without a unit": BadEdit(
        "storage-size", "20", "InvalidSpec", "20 is 20 bytes, because it has no unit. Did you mean 20Gi?"
    ),
    "missing StorageClass": BadEdit(
        "storage-class",
        "absent",
        "StorageClassMissing",
        "StorageClass absent does not exist. Create it, or correct the field.",
    ),
    "maximum size without a unit": BadEdit(
        "max-size", "100", "InvalidSpec", "100 is 100 bytes, because it has no unit. Did you mean 100Gi?"
    ),
    "larger size in a class without expansion": BadEdit(
        "storage-size",
        "20Gi",
        "VolumesCannotGrow",
        "Set its allowVolumeExpansion if the driver supports it, or restore the previous size",
        severity="warning",
        blocked=True,
    ),
    "maximum size below the size": BadEdit(
        "max-size",
        "512Mi",
        "MaxSizeBelowSize",
        "so no volume grows. Raise it above the size, or remove it",
        severity="warning",
    ),
    "volume size of zero": BadEdit("storage-size", "0", "InvalidSpec", "use a size such as 200Gi"),
    "maximum size of zero": BadEdit("max-size", "0", "InvalidSpec", "use a size such as 200Gi"),
}

PODS = {
    "volume of a missing Secret": BadEdit(
        "pod",
        volume(secret={"secretName": "absent"}),
        "SecretMissing",
        "Secret absent does not exist, so a pod cannot start. Create it, or remove the reference",
        ".volumes[0].secret",
    ),
    "volume of a missing ConfigMap": BadEdit(
        "pod",
        volume(configMap={"name": "absent"}),
        "ConfigMapMissing",
        "ConfigMap absent does not exist, so a pod cannot start. Create it, or remove the reference",
        ".volumes[0].configMap",
    ),
    "variables from a missing Secret": BadEdit(
        "container",
        {"envFrom": [{"secretRef": {"name": "absent"}}]},
        "SecretMissing",
        "Secret absent does not exist, so a pod cannot start. Create it, or remove the reference",
        ".envFrom[0].secretRef",
    ),
    "variable from a missing key": BadEdit(
        "container",
        {"env": [{"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": EXISTING_SECRET, "key": "token"}}}]},
        "SecretMissing",
        "Secret settings has no key token, so a pod cannot start. Add it, or remove the reference",
        ".env[0].valueFrom.secretKeyRef",
    ),
    "emptyDir of half a byte": BadEdit(
        "pod",
        volume(emptyDir={"sizeLimit": "500m"}),
        "InvalidSpec",
        "500m is 0.5 bytes, because m means thousandths. Did you mean 500Mi?",
        ".volumes[0].emptyDir.sizeLimit",
    ),
    "mount without a volume": BadEdit(
        "container",
        {"volumeMounts": [{"name": "extra", "mountPath": "/extra"}]},
        "InvalidSpec",
        'name: Not found: "extra". Add a volume with this name, or remove the mount.',
        None,
    ),
    "node selector with a list of values": BadEdit(
        "pod",
        {"nodeSelector": {"disk": "ssd,nvme"}},
        "InvalidSpec",
        'nodeSelector: Invalid value: "ssd,nvme". Correct the field of the spec that results in this value.',
        None,
    ),
    "toleration with a misspelled effect": BadEdit(
        "pod",
        {"tolerations": [{"key": "dedicated", "operator": "Exists", "effect": "NoSchedul"}]},
        "InvalidSpec",
        'effect: Unsupported value: "NoSchedul". Correct the field of the spec that results in this value.',
        None,
    ),
    "missing ServiceAccount": BadEdit(
        "pod",
        {"serviceAccountName": "absent"},
        "FailedCreate",
        "Create the ServiceAccount, or name another one in the spec.",
        ".serviceAccountName",
    ),
}

WINDOWS = {
    "window at hour 24": BadEdit(
        "windows", window(schedule="0 24 * * *"), "InvalidSpec", "schedule: hour: '24' is not between 0 and 23", "[0]"
    ),
    "window on February 30": BadEdit(
        "windows",
        window(schedule="0 2 30 2 *"),
        "InvalidSpec",
        "schedule names a day that does not exist, so the window would never open; correct it",
        "[0]",
    ),
    "window in a misspelled time zone": BadEdit(
        "windows",
        window(timeZone="Europe/Berln"),
        "InvalidSpec",
        "timeZone 'Europe/Berln' is not a time zone. Did you mean Europe/Berlin?",
        "[0]",
    ),
    "window of seconds": BadEdit(
        "windows", window(duration="30s"), "InvalidSpec", "duration must be from 1m to 31d, such as 4h", "[0]"
    ),
}

SNAPSHOTS = {
    "schedule with seconds": BadEdit(
        "schedule",
        {"schedule": "0 0 2 * * *"},
        "InvalidSchedule",
        "'0 0 2 * * *' is invalid: expected 5 fields, found 6; examples are '30 2 * * *', @daily, @every 2m",
        ".schedule",
    ),
    "schedule on February 30": BadEdit(
        "schedule",
        {"schedule": "0 2 30 2 *"},
        "InvalidSchedule",
        "'0 2 30 2 *' never runs, because the month has no such day. Correct it, or set suspend",
        ".schedule",
        "warning",
    ),
    "schedule in a misspelled time zone": BadEdit(
        "schedule",
        {"timeZone": "Europe/Berln"},
        "InvalidSchedule",
        "timeZone 'Europe/Berln' is not a time zone. Did you mean Europe/Berlin?",
        ".timeZone",
    ),
    "destination with a missing Secret": BadEdit(
        "schedule",
        {"destination": {"secretName": "absent"}},
        "SecretMissing",
        "Secret absent does not exist; create it",
        ".destination.secretName",
    ),
    "destination with the wrong Secret": BadEdit(
        "schedule",
        {"destination": {"secretName": EXISTING_SECRET}},
        "SecretIncomplete",
        "Secret settings has the keys user, but needs access-key and secret-key",
        ".destination.secretName",
    ),
    "copy at hour 24": BadEdit(
        "schedule",
        copy("0 24 * * *", "offsite"),
        "InvalidSchedule",
        "'0 24 * * *' is invalid: hour: '24' is not between 0 and 23",
        ".copy.schedule",
    ),
    "copy to the same destination": BadEdit(
        "schedule",
        copy("0 2 * * *", "backups"),
        "InvalidCopy",
        "overlaps the destination of a schedule or of another copy; choose another prefix",
        ".copy.destination",
    ),
}

METADATA = {
    "common label with a space": BadEdit(
        "common-metadata",
        {"labels": {"team": "data platform"}},
        "InvalidSpec",
        "labels['team'] has an invalid value; use up to 63 letters, digits, '-', '_' or '.'",
    ),
    "common label of the operator": BadEdit(
        "common-metadata",
        {"labels": {"app.kubernetes.io/name": "shop"}},
        "InvalidSpec",
        "labels['app.kubernetes.io/name'] is reserved, because the operator sets it; remove it",
    ),
    "misspelled annotation": BadEdit(
        "annotations",
        {"triad.dev/skip-pod-dryrun": "true"},
        "InvalidAnnotation",
        "Unknown annotation. Did you mean triad.dev/skip-pod-dry-run?",
        "['triad.dev/skip-pod-dryrun']",
    ),
    "annotation with a word for a time": BadEdit(
        "annotations",
        {"triad.dev/maintenance-until": "tomorrow"},
        "InvalidAnnotation",
        "'tomorrow' is ignored; use a time such as 2026-01-31T12:00:00Z",
        "['triad.dev/maintenance-until']",
    ),
    "annotation among the labels": BadEdit(
        "labels",
        {"triad.dev/skip-pod-dry-run": "true"},
        "InvalidAnnotation",
        "Has no effect here. Set triad.dev/skip-pod-dry-run in metadata.annotations instead",
        "['triad.dev/skip-pod-dry-run']",
    ),
}

AGAINST_A_SCHEMA = {
    "memory limit in GB": BadEdit(
        "resources",
        {"limits": {"memory": "2GB"}},
        "InvalidSpec",
        "Expected a quantity such as 10Gi, or 500m for CPU. Did you mean 2G or 2Gi?",
        ".limits.memory",
    ),
    "tag for a version": BadEdit("version", "latest", "InvalidSpec", " such as "),  # each has its own example
}
"""The API server rejects these for some of the kinds. Their operators see them only if the CRD is outdated."""

BAD_EDITS = RESOURCES | STORAGE | PODS | WINDOWS | SNAPSHOTS | METADATA | AGAINST_A_SCHEMA
