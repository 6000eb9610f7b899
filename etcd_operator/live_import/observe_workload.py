"""Finds the objects of an import's source from its URLs. Only the cluster's own namespace is read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from msgspec.structs import replace

from common.sdk import POD, SECRET, SERVICE, STATEFUL_SET, JsonMapping, Object, ObjectMeta, PodStatus
from common.sdk.helm import ReleaseRecord, current_records, release_of
from common.sdk.kube import CRON_JOB, Forbidden, Lookup, LookupForbidden
from common.sdk.workload import INSTANCE_LABEL, MANAGED_BY_LABEL
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.workload import SourceService, SourceWorkload
from etcd_operator.workload.names import OPERATOR
from etcd_operator.workload.secrets import pod_template_secrets, read_secrets

_CHART_LABELS = ("app.kubernetes.io/name", INSTANCE_LABEL)
_NOT_OURS = f"{MANAGED_BY_LABEL}!={OPERATOR}"


class _Whole(Object, kw_only=True):
    spec: dict[str, Any]


class _WholePod(_Whole, kw_only=True):
    status: PodStatus = PodStatus()


async def observe_source_workload(observed: Observation, lookup: Lookup | None) -> SourceWorkload:
    """Return the source's objects for as long as the spec has `importFrom`."""
    state = observed.import_state
    requested = observed.spec.import_from
    if state is None or requested is None or state.stage in ("Aborting", "Aborted"):
        return SourceWorkload()
    if lookup is None:
        return SourceWorkload(unread="there is no connection to Kubernetes")
    namespace = observed.key.namespace
    urls = (*requested.endpoints, *state.sources, *(member.url for member in observed.source_members))
    names = frozenset(_service_names(urls, namespace))
    read = partial(_read_workload, namespace, names, lookup)
    try:
        workload = await lookup.derived(STATEFUL_SET, namespace, f"behind {sorted(names)}", read)
    except LookupForbidden:
        return SourceWorkload(unread="listing its StatefulSets, pods, Services or CronJobs is forbidden")
    return replace(workload, secrets=await _release_secrets(observed, workload, lookup))


def _service_names(urls: Iterable[str], namespace: str) -> Iterator[str]:
    """Yield the Service of each host of the form `[pod.]service[.namespace[.svc...]]`."""
    for url in urls:
        with suppress(ValueError):
            host, qualified, _ = f"{urlsplit(url).hostname}.".partition(".svc.")
            match host.rstrip(".").split("."):
                case [*_, service, last] if last == namespace:
                    yield service
                case [service] | [_, service] if not qualified:
                    yield service


async def _read_workload(namespace: str, names: frozenset[str], lookup: Lookup) -> SourceWorkload:
    services = await lookup.live_list(SERVICE, namespace, _Whole, _NOT_OURS)
    named = [service for service in services if service.metadata.name in names]
    stateful_sets = await lookup.live_list(STATEFUL_SET, namespace, _Whole, _NOT_OURS)
    stateful_set = next((found for found in stateful_sets if _is_behind(found, named)), None)
    if stateful_set is None:
        return await _read_pods(namespace, named, lookup)
    meta = stateful_set.metadata
    related = [service for service in services if service in named or _same_chart(service.metadata, meta)]
    workload = await _read_pods(namespace, related, lookup)
    cron_jobs = await lookup.live_list(CRON_JOB, namespace, Object, _NOT_OURS)
    return replace(
        workload,
        stateful_set=meta,
        pod_specs=(stateful_set.spec["template"]["spec"], *workload.pod_specs),
        cron_jobs=tuple(job.metadata.name for job in cron_jobs if _same_chart(job.metadata, meta)),
        record=await _read_record(meta, lookup),
    )


def _is_behind(stateful_set: _Whole, services: list[_Whole]) -> bool:
    """A Service that was given the new pods still has the labels of its chart."""
    labels = stateful_set.spec["template"]["metadata"].get("labels", {})
    return any(_selects(s, labels) or _same_chart(s.metadata, stateful_set.metadata) for s in services)


def _selects(service: _Whole, labels: Mapping[str, str]) -> bool:
    selector = service.spec.get("selector", {})
    return bool(selector) and selector.items() <= labels.items()


def _same_chart(one: ObjectMeta, other: ObjectMeta) -> bool:
    return all(key in one.labels and one.labels[key] == other.labels.get(key) for key in _CHART_LABELS)


async def _read_pods(namespace: str, services: list[_Whole], lookup: Lookup) -> SourceWorkload:
    specs: dict[str, JsonMapping] = {}
    found = []
    for service in services:
        selector = service.spec.get("selector", {})
        query = ",".join((_NOT_OURS, *(f"{key}={value}" for key, value in selector.items())))
        pods = await lookup.live_list(POD, namespace, _WholePod, query) if selector else []
        # The selectors of older charts also match the pods of their Jobs.
        pods = [pod for pod in pods if all(owner.kind != "Job" for owner in pod.metadata.owner_references)]
        specs |= {pod.metadata.name: pod.spec for pod in pods}
        ready = tuple(pod.metadata.name for pod in pods if _is_ready(pod))
        found.append(SourceService(service.metadata.name, selector, ready))
    return SourceWorkload(pod_specs=tuple(specs.values()), services=tuple(found))


def _is_ready(pod: _WholePod) -> bool:
    return any(condition.type == "Ready" and condition.status == "True" for condition in pod.status.conditions)


async def _read_record(meta: ObjectMeta, lookup: Lookup) -> ReleaseRecord | None:
    release = release_of(meta.labels, meta.annotations)
    if not release:
        return None
    try:
        records = await current_records(lookup, meta.namespace, release)
    except Forbidden:
        return None
    if not records or any(record.damaged for record in records):
        return None
    # After a failed upgrade, two revisions count.
    objects = tuple(found for record in records for found in record.objects)
    return ReleaseRecord(release, objects, hooks=tuple(hook for record in records for hook in record.hooks))


async def _release_secrets(observed: Observation, workload: SourceWorkload, lookup: Lookup) -> tuple[str, ...]:
    """If the EtcdCluster is part of the same release, only the Secrets of the etcd chart can go before it."""
    if workload.stateful_set is None or not workload.release:
        return ()
    deleted: set[str] = set()
    if workload.record is not None:
        is_part = release_of(observed.meta.labels, observed.meta.annotations) == workload.release
        objects = workload.record.objects_of(workload.subchart if is_part else "")
        deleted.update(found.name for found in objects if found.kind == SECRET.kind)
    else:
        selector = ",".join(f"{key}={workload.stateful_set.labels.get(key, '')}" for key in _CHART_LABELS)
        with suppress(LookupForbidden):
            deleted.update(await lookup.names(SECRET, observed.key.namespace, f"{selector},{_NOT_OURS}"))
    used = {*read_secrets(observed.key.name, observed.spec), *pod_template_secrets(observed.spec.pod_template)}
    return tuple(sorted(used & deleted))
