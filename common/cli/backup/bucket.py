"""Reads a bucket through a short-lived Job, because the user's machine may have neither a route nor credentials."""

from __future__ import annotations

import secrets
import time
from contextlib import suppress
from typing import TypeVar

import msgspec

from common.cli.api import Api, Object
from common.cli.backup.image import job_defaults
from common.cli.backup.model import Place, Subject
from common.cli.backup.places import require_secret, url_of
from common.cli.clusters import member_pods
from common.cli.errors import CommandError
from common.kube.errors import ApiError, Forbidden
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import CORE_EVENT, JOB, POD
from common.snapshot.jobs import build_job, job_name
from common.snapshot.listing import PROGRAM, Listing, from_log
from common.snapshot.observe import JOB_NAME, pod_start_error, read_result
from common.snapshot.result import BaseResult
from common.snapshot.search import Location, listing_template
from common.snapshot.target import RecoveryTarget
from common.workload.assigned_uids import uses_assigned_uids
from common.workload.job_defaults import JobDefaults
from common.workload.names import MANAGED_BY

DEFAULT_TIMEOUT_SECONDS = 300.0
MANAGER = "triad-cli"
TTL_SECONDS = 60  # Kubernetes deletes the Job if the command is killed before it can
POLL_SECONDS = 0.5
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")
T = TypeVar("T")


class BucketError(CommandError):
    """The bucket could not be read."""

    def __init__(self, message: str, *, checked: bool = False) -> None:
        super().__init__(message)
        self.checked = checked
        """True if the Job tried and failed. False if it could not run, which says nothing about the bucket."""


def read_bucket(
    api: Api,
    subject: Subject,
    place: Place,
    *,
    select: str = "",
    target: RecoveryTarget | None = None,
    probe: bool = False,
    image: str = "",
    timeout: float = DEFAULT_TIMEOUT_SECONDS,
) -> Listing:
    """Return all snapshots, those that a restore of `select` or `target` reads, or with `probe` none."""
    require_secret(api, subject.namespace, place)
    defaults = job_defaults(api, subject.application, subject.namespace)
    meta = subject.resource.metadata if subject.resource else ObjectMeta(name=subject.name)
    pods = [_typed(pod, Pod) for pod in member_pods(api, subject.live)] if subject.live else []
    assigned = uses_assigned_uids(meta, pods=pods, platform=defaults.assigned_uids)
    defaults = msgspec.structs.replace(defaults, image=image or defaults.image, assigned_uids=assigned)
    name = job_name(subject.name, f"list-{secrets.token_hex(3)}")
    query = {"select": select, "probe": probe, "owner-uid": subject.uid, **(target.options() if target else {})}
    try:
        job = api.create(JOB, listing_job(name, subject, place, defaults, query, timeout))
    except Forbidden as error:
        raise BucketError(f"Reading the bucket needs a Job in namespace {subject.namespace}: {error.message}") from None
    try:
        pod = _await_end(api, job, defaults.image, timeout)
        return _result(api, pod, f"{'restore from' if target else 'read'} {url_of(subject, place)}", defaults.image)
    finally:
        with suppress(ApiError):
            api.delete(JOB, subject.namespace, name, job["metadata"]["uid"])


def listing_job(
    name: str, subject: Subject, place: Place, defaults: JobDefaults, query: Object, timeout: float
) -> Object:
    """Return the Job. Its pod has the labels of a snapshot Job's, so that the same NetworkPolicies apply.

    The Job itself has none of them, and the operators ignore pods whose Job they do not see.
    """
    to, pod = place.destination, subject.feature.job_pod(subject, place, defaults.assigned_uids)
    at = Location(place.schedule, to, subject.feature.prefix(subject, to), pod.labels, pod.inherited, pod.settings)
    template = listing_template(at, subject.application.package, subject.namespace, defaults.image, query, timeout)
    job = defaults.registry.manifest(build_job(name, template))
    job["metadata"] = {"name": name, "namespace": subject.namespace, "labels": {MANAGED_BY: MANAGER}}
    limits = {
        "activeDeadlineSeconds": max(1, round(timeout)),
        "backoffLimit": 0,
        "ttlSecondsAfterFinished": TTL_SECONDS,
    }
    return job | {"spec": job["spec"] | limits}


def _await_end(api: Api, job: Object, image: str, timeout: float) -> Object:
    """Return the pod once its program has exited. An injected sidecar can keep the Job itself running."""
    namespace, name, uid = (job["metadata"][field] for field in ("namespace", "name", "uid"))
    deadline, problem = time.monotonic() + timeout, ""
    while time.monotonic() < deadline:
        time.sleep(POLL_SECONDS)
        current = api.get(JOB, namespace, name)  # first, so that the pods are not older than its result
        pods = api.list_(POD, namespace, f"{JOB_NAME}={name}")
        for pod in pods:
            if _exit(pod):
                return pod
        problem = pod_start_error([_typed(pod, Pod) for pod in pods]) or problem
        if problem.startswith(_PULL_ERRORS):
            remedy = "Give the operator's image with --image, and check the namespace's pull secrets."
            raise BucketError(f"Cannot pull {image} for the Job that reads the bucket ({problem}). {remedy}")
        if not pods:
            for event in api.list_(CORE_EVENT, namespace, fields=f"involvedObject.uid={uid},reason=FailedCreate"):
                raise BucketError(f"The pod that reads the bucket was rejected: {event.get('message', '')}")
        end = None if current is None else _typed(current, Job).end
        if current is None or (end is not None and end.reason != "DeadlineExceeded"):
            raise BucketError(f"Job {name} was deleted, or its pod evicted, before it had read the bucket. Try again.")
    advice = problem or "Check that NetworkPolicies let snapshot Jobs reach the S3 server."
    raise BucketError(f"Job {name} did not read the bucket within {timeout:g}s. {advice}")


def _result(api: Api, pod: Object, action: str, image: str) -> Listing:
    result = read_result([_typed(pod, Pod)], BaseResult)
    if result.reason:
        raise BucketError(f"Cannot {action}: {result.reason}: {result.message}", checked=True)
    path = POD.path(pod["metadata"]["namespace"], pod["metadata"]["name"])
    log = api.request("GET", f"{path}/log", query={"container": PROGRAM})
    if (listing := from_log(log)) is not None:
        return listing
    if f"invalid choice: '{PROGRAM}'".encode() in log or b"unrecognized arguments: --to-" in log:
        remedy = "Upgrade the operator, or give a newer image with --image."
        raise BucketError(f"Image {image} is too old to list snapshots. {remedy}")
    ended = _exit(pod)
    last = log.decode(errors="replace").strip().rpartition("\n")[2][:300] or ended.get("message", "")
    how = f"{ended.get('reason', 'Error')}, exit code {ended['exitCode']}"
    raise BucketError(f"The Job with image {image} ended without a listing ({how}): {last}")


def _exit(pod: Object) -> Object:
    states = (c["state"] for c in pod["status"].get("containerStatuses", ()) if c["name"] == PROGRAM)
    return next((state["terminated"] for state in states if "terminated" in state), {})


def _typed(found: Object, type_: type[T]) -> T:
    return msgspec.json.decode(msgspec.json.encode(found), type=type_)
