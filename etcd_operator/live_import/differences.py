"""Accounts for the source's pods and its Helm release: what is not known to be replaced or equal is reported."""

from __future__ import annotations

import re
from collections.abc import Iterator

from common.sdk import Condition, JsonMapping, Resources, SpecFinding, format_names
from common.sdk.control import failing_condition
from common.sdk.workload import as_mapping, as_mappings, find_container
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.settings import setting_differences, unchecked
from etcd_operator.live_import.workload import Difference, SourceWorkload
from etcd_operator.workload.names import CONTAINER

SOURCE_MATCHED = "SourceMatched"
_REPLACED_FIELDS = re.compile(
    r"name|image|imagePullPolicy|ports|.*Probe|securityContext|termination.*|restartPolicy|hostname|subdomain|nodeName"
    r"|serviceAccount.*|automountServiceAccountToken|enableServiceLinks|priority|preemptionPolicy"
)
"""The fields of a pod or container for which the new members have their own values."""
_COMPARED_FIELDS = ("containers", "initContainers", "volumes", "command", "args", "env", "envFrom", "volumeMounts")
_DEFAULT_FIELDS = {"dnsPolicy": "ClusterFirst", "schedulerName": "default-scheduler"}
_REPLACED_MOUNTS = re.compile(
    r"/tmp|/bitnami/etcd|/var/etcd|/etc/etcdtls/.*|/var/run/secrets/kubernetes.io/.*"  # noqa: S108 - only compared
    r"|/opt/bitnami/etcd/(secrets|certs/(token|client|peer))"
)
_BITNAMI_CONFIG = "/opt/bitnami/etcd/conf"
_CHART_WITH_HOOK = re.compile(r"etcd-(1[1-9]|[2-9][0-9])\.")
_COVERED_KINDS = ("StatefulSet", "Service", "ServiceAccount", "PodDisruptionBudget", "Secret", "ConfigMap")
_NOT_CARRIED = "The new pods do not have this part of the source's pods. If they need it, add it to spec.podTemplate"


def differences(observed: Observation) -> list[Difference]:
    """Return what the user has not chosen to ignore, with what blocks the import first."""
    requested = observed.spec.import_from
    if requested is None or requested.abort or not observed.importing:
        return []
    found: dict[str, Difference] = {}
    for difference in sorted(_all_differences(observed), key=lambda each: not each.blocks):
        found.setdefault(difference.name, difference)
    return [difference for name, difference in found.items() if name not in requested.ignore]


def difference_blocker(observed: Observation) -> str:
    """Return why neither the import nor its cutover may begin, or "" if they may."""
    names = [difference.name for difference in differences(observed) if difference.blocks]
    if not names:
        return ""
    return (
        f"Unresolved differences from the source: {format_names(names)}. Follow the remedies in "
        "status.import.differences, or list these names in spec.importFrom.ignore"
    )


def source_condition(observed: Observation) -> Condition | None:
    """Return SourceMatched while it is False."""
    can_block = observed.import_state is not None and observed.import_state.stage in ("Checking", "Joining")
    reason = "SourceDiffers" if observed.source_workload.pod_specs else "SourceNotChecked"
    found = [SpecFinding(reason, str(d), "spec.importFrom", d.blocks and can_block) for d in differences(observed)]
    return failing_condition(SOURCE_MATCHED, found) if found else None


def _all_differences(observed: Observation) -> Iterator[Difference]:
    workload = observed.source_workload
    if not workload.pod_specs:
        why = workload.unread or f"its URLs lead to no pods in namespace {observed.key.namespace}"
        yield Difference("pods", f"The source's settings are not checked, because {why}. Compare them yourself")
        return
    for pod in workload.pod_specs:
        yield from setting_differences(observed, _etcd_container(pod))
    yield from _pod_differences(observed, workload.pod_specs[0])
    yield from _mount_differences(observed, workload.pod_specs[0])
    yield from _release_differences(workload)


def _etcd_container(pod: JsonMapping) -> JsonMapping:
    return find_container({"spec": pod}, CONTAINER) or next(iter(as_mappings(pod.get("containers"))), {})


def _pod_differences(observed: Observation, pod: JsonMapping) -> Iterator[Difference]:
    container = _etcd_container(pod)
    own_pod = as_mapping(observed.spec.pod_template.get("spec"))
    own_container = find_container(observed.spec.pod_template, CONTAINER)
    if container.get("envFrom"):
        yield unchecked("envFrom", "a ConfigMap or Secret")
    for field in (*_missing_fields(pod, own_pod), *_missing_fields(container, own_container)):
        if field == "lifecycle" and "/etcd/prestop.sh" in str(container[field]):
            switch = observed.source_workload.helm_value("removeMemberOnContainerTermination")
            remedy = f"Set the Helm value {switch} to false"
            yield Difference(field, f"A pod that stops leaves the cluster, which sets the import back. {remedy}")
        elif field != "resources":
            yield Difference(field, _NOT_CARRIED)
        elif observed.spec.resources == Resources():
            yield Difference(field, "The source has its own requests or limits. Set spec.resources")
    for field in ("containers", "initContainers"):
        own_names = [own.get("name") for own in as_mappings(own_pod.get(field))]
        for other in as_mappings(pod.get(field)):
            if other != container and other.get("name") not in own_names:
                yield Difference(f"{field}/{other.get('name')}", _NOT_CARRIED)


def _missing_fields(theirs: JsonMapping, ours: JsonMapping) -> Iterator[str]:
    """A field that the user has set may differ: an affinity, for example, has to select other labels."""
    for field, value in theirs.items():
        handled = field in ours or field in _COMPARED_FIELDS or _REPLACED_FIELDS.fullmatch(field)
        if value and value != _DEFAULT_FIELDS.get(field) and not handled:
            yield field


def _mount_differences(observed: Observation, pod: JsonMapping) -> Iterator[Difference]:
    ours = _mounts(find_container(observed.spec.pod_template, CONTAINER))
    empty = [volume.get("name") for volume in as_mappings(pod.get("volumes")) if "emptyDir" in volume]
    containers = (*as_mappings(pod.get("initContainers")), *as_mappings(pod.get("containers")))
    container = _etcd_container(pod)
    # The chart's own init container mounts another subPath of the same emptyDir.
    shared = [mount for other in containers if other != container for mount in _mounts(other).values()]
    for path, (volume, sub_path) in _mounts(container).items():
        if path.startswith(_BITNAMI_CONFIG):
            if volume not in empty or (volume, sub_path) in shared or (volume, "") in shared:
                yield unchecked(path, "a configuration file")
        elif path not in ours and not _REPLACED_MOUNTS.fullmatch(path):
            yield Difference(path, _NOT_CARRIED)


def _mounts(container: JsonMapping) -> dict[str, tuple[object, object]]:
    mounts = as_mappings(container.get("volumeMounts"))
    return {str(m.get("mountPath")).rstrip("/"): (m.get("name"), m.get("subPath", "")) for m in mounts}


def _release_differences(workload: SourceWorkload) -> Iterator[Difference]:
    if workload.stateful_set is None:
        return
    hook = f"{workload.stateful_set.name}-pre-upgrade"
    danger = (
        f"removes the new members at each upgrade of release {workload.release}. "
        f"Set the Helm value {workload.helm_value('preUpgradeJob.enabled')} to false"
    )
    if workload.record is not None and hook in workload.record.hooks:
        yield Difference(f"Job/{hook}", f"This hook {danger}", blocks=True)
    if workload.record is None and _CHART_WITH_HOOK.match(workload.stateful_set.labels.get("helm.sh/chart", "")):
        yield Difference(f"Job/{hook}", f"Not checked without Helm's record. If this hook is enabled, it {danger}")
    if workload.record is None and workload.release:
        message = f"The other objects of release {workload.release} are not checked, because Helm's record was not read"
        yield Difference("release", f"{message}. Make sure that the new members need none of them")
    for name in workload.secrets:
        message = f"The new members need it, but it is deleted with release {workload.release}. Use a copy in the spec"
        yield Difference(f"Secret/{name}", message, blocks=True)
    for name in workload.cron_jobs:
        remedy = "Use spec.snapshots for backups, and spec.maintenance for defragmentation"
        yield Difference(f"CronJob/{name}", f"It does not cover the new members. {remedy}")
    chart = workload.record.objects_of(workload.subchart) if workload.record is not None else ()
    for found in chart:
        if found.kind not in _COVERED_KINDS:
            message = "It belongs to the source's chart. If the new members need one, create it"
            yield Difference(f"{found.kind}/{found.name}", message)
