"""Builds the Deployment that runs a schedule's continuous backup, and its PodMonitor."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import JobSettings, Key
from common.sdk.backups import NODE_FAILURE_TAINTS, SCHEDULE_LABEL, build_job_pod, node_failure_toleration, stream_name
from common.sdk.kube import DEPLOYMENT, to_bytes
from common.sdk.workload import (
    MANAGED_BY_LABEL,
    as_mapping,
    as_mappings,
    object_metadata,
    selector_labels,
    with_pod_metadata,
)
from etcd_operator.api.v1_stream import EtcdSchedule
from etcd_operator.backup.objects import observed_source, snapshot_options, snapshot_task
from etcd_operator.cluster.observation import Observation
from etcd_operator.stream.memory import MEMORY_LIMIT_VARIABLE, memory_limit_mib
from etcd_operator.stream.observation import ObservedStreamer
from etcd_operator.stream.report import STREAM_PORT
from etcd_operator.workload.flags import etcd_env
from etcd_operator.workload.names import OPERATOR, TEMPLATES, Manifest

STREAM_APPLICATION = "etcd-stream"
"""The application label, which keeps these pods out of the members' selectors."""
NODE_FAILURE_SECONDS = 30
"""How long the pod stays on a failed node. A Job's pod stays for up to 300 seconds."""


def stream_deployment(observed: Observation, schedule: EtcdSchedule, alias: str = "") -> Manifest:
    """Return the Deployment. Its pod is that of the schedule's snapshot Jobs, with another program.

    That of an outgoing location has its `alias` in place of the schedule's name, except in the storage.
    """
    task = snapshot_task(observed_source(observed), snapshot_options(observed.key, schedule.destination, schedule))
    schedule = replace(schedule, name=alias or schedule.name)
    selector = _selector(observed.key, schedule)
    module, _, *options = task.arguments
    task = replace(
        task,
        program="stream",
        arguments=[module, "stream", *options, f"--port={STREAM_PORT}"],
        labels={**selector, MANAGED_BY_LABEL: OPERATOR},
        pod_patch=TEMPLATES.render(
            "stream_pod",
            port=STREAM_PORT,
            memory_limit=f"{memory_limit_mib(_max_request_bytes(observed))}Mi",
            memory_variable=MEMORY_LIMIT_VARIABLE,
        ),
    )
    pod = build_job_pod(task)
    name = stream_name(observed.key.name, schedule.name)
    metadata = object_metadata(task.namespace, name, task.labels, task.owner)
    template = with_pod_metadata({**pod, "spec": _long_running(pod["spec"], task.settings)}, observed.spec)
    return TEMPLATES.render("stream_deployment", metadata=metadata, selector=selector, template=template)


def stream_pod_monitor(observed: Observation, schedule: EtcdSchedule, streamer: ObservedStreamer) -> Manifest:
    """Return the PodMonitor. The Deployment owns it, because the operator may not delete PodMonitors."""
    owner = {"apiVersion": DEPLOYMENT.api_version, "kind": DEPLOYMENT.kind, "name": streamer.name, "uid": streamer.uid}
    name = f"{observed.key.name}.stream.{schedule.name}"  # no cluster, and so no members' PodMonitor, has a dot
    selector = _selector(observed.key, schedule)
    metadata = object_metadata(observed.key.namespace, name, {**selector, MANAGED_BY_LABEL: OPERATOR}, owner)
    return TEMPLATES.render("stream_pod_monitor", metadata=metadata, selector=selector)


def _max_request_bytes(observed: Observation) -> int:
    """Return the members' request limit, or 0 for etcd's default."""
    given = etcd_env(observed.spec.pod_template).get("ETCD_MAX_REQUEST_BYTES") or ""
    return int(given) if given.isdecimal() else to_bytes(observed.spec.etcd.max_request or 0)


def _selector(key: Key, schedule: EtcdSchedule) -> dict[str, str]:
    return {**selector_labels(STREAM_APPLICATION, key.kind, key.name), SCHEDULE_LABEL: schedule.name}


def _long_running(spec: Manifest, settings: JobSettings) -> Manifest:
    """Remove what only a Job's pod may have, and leave a failed node early unless `spec.jobs` says otherwise."""
    chosen = [t.get("key") for t in as_mappings(as_mapping(settings.pod_template.get("spec")).get("tolerations"))]
    brief = [node_failure_toleration(key, NODE_FAILURE_SECONDS) for key in NODE_FAILURE_TAINTS if key not in chosen]
    kept = {field: value for field, value in spec.items() if field != "activeDeadlineSeconds"}
    # The first toleration that matches a taint decides.
    return {**kept, "restartPolicy": "Always", "tolerations": [*brief, *as_mappings(spec.get("tolerations"))]}
