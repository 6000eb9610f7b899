"""Reads a bucket through a short-lived Job, because the user's machine may have neither a route nor credentials."""

from __future__ import annotations

import secrets
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial

import msgspec

from common.cli.api import Api, Object
from common.cli.backup.image import job_defaults
from common.cli.backup.outages import OUTAGE_SECONDS, despite_outage
from common.cli.backup.places import require_references, url_of
from common.cli.clusters import member_pods
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.control.metadata.sources import own_entries
from common.features.backups.api import Destination
from common.features.backups.copies.objects import with_target_access
from common.features.backups.formats.listing import PROGRAM, Listing, from_log
from common.features.backups.formats.result import BaseResult
from common.features.backups.one_time.target import RecoveryTarget
from common.features.backups.recovery.search import Location, listing_template
from common.features.backups.schedules.observe import JOB_NAME, read_result
from common.features.backups.workloads.jobs import build_job, job_name
from common.kube.errors import ApiError, Forbidden
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import CORE_EVENT, JOB, POD
from common.polling import poll_delay
from common.workload.assigned_uids import uses_assigned_uids
from common.workload.common_metadata import with_defaults
from common.workload.job_defaults import JobDefaults
from common.workload.names import MANAGED_BY_LABEL
from common.workload.pod import start_error

DEFAULT_TIMEOUT_SECONDS = 300.0
MANAGER = "triad-cli"
TTL_SECONDS = 60  # Kubernetes deletes the Job if the command is killed before it can
POLL_SECONDS = 3.0
START_SECONDS = 900.0
"""How long the pod may take to start, however long the Job may run."""
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")


class BucketError(CommandError):
    """The bucket could not be read."""

    def __init__(self, message: str, *, reason: str = "") -> None:
        super().__init__(message)
        self.reason = reason
        """Why the Job failed, such as AccessDenied. Empty if it could not run, which says nothing about the bucket."""


def read_bucket(
    api: Api,
    subject: Subject,
    place: Place,
    *,
    select: str = "",
    target: RecoveryTarget | None = None,
    most_recent: bool = False,
    probe: bool = False,
    image: str = "",
    timeout: float = DEFAULT_TIMEOUT_SECONDS,
) -> Listing:
    """Return all snapshots, those that a restore of `select` or `target` reads, or with `probe` none.

    With `most_recent`, the latest snapshot is followed by as much of the continuous backup as can be reached.
    """
    query = {"select": select, "most-recent": most_recent, "probe": probe, **(target.options() if target else {})}
    with bucket_job(api, subject, place, PROGRAM, query, image=image, timeout=timeout) as job:
        return job.result(f"{'restore from' if target else 'read'} {url_of(subject, place)}", Listing)


@contextmanager
def bucket_job(
    api: Api,
    subject: Subject,
    place: Place,
    program: str,
    query: Mapping[str, object],
    *,
    image: str,
    timeout: float,
    target: Destination | None = None,
    defaults: JobDefaults | None = None,
    scratch: bool = False,
) -> Iterator[BucketJob]:
    """Create a Job with access to the place and to the `target` of a copy, and delete it afterwards."""
    require_references(api, subject.namespace, place.destination)
    if target is not None:
        require_references(api, subject.namespace, target, "--to-")
    defaults = defaults or job_defaults(api, subject.application, subject.namespace)
    meta = subject.resource.metadata if subject.resource else ObjectMeta(name=subject.name)
    pods = [typed(pod, Pod) for pod in member_pods(api, subject.live)] if subject.live else []
    assigned = uses_assigned_uids(meta, pods=pods, platform=defaults.assigned_uids)
    defaults = msgspec.structs.replace(defaults, image=image or defaults.image, assigned_uids=assigned)
    name = job_name(subject.name, f"{query.get('action', 'list')}-{secrets.token_hex(3)}")
    manifest = listing_job(
        name, subject, place, defaults, {**query, "owner-uid": subject.uid}, timeout, program, target, scratch=scratch
    )
    try:
        job = api.create(JOB, manifest)
    except Forbidden as error:
        raise BucketError(f"Reading the bucket needs a Job in namespace {subject.namespace}: {error.message}") from None
    continues = False
    try:
        yield BucketJob(api, job, program, defaults.image, timeout)
    except ApiError as error:
        continues = target is not None  # a copy is useful without its report, and Kubernetes deletes the Job later
        if continues:
            raise BucketError(f"{error.message}. Job {name} continues; run the command again for its result.") from None
        raise
    finally:
        if not continues:
            with suppress(ApiError):
                api.delete(JOB, subject.namespace, name, job["metadata"]["uid"])


def listing_job(
    name: str,
    subject: Subject,
    place: Place,
    defaults: JobDefaults,
    query: Object,
    timeout: float,
    program: str = PROGRAM,
    target: Destination | None = None,
    *,
    scratch: bool = False,
) -> Object:
    """Return the Job. Its pod has the labels of a snapshot Job's, so that the same NetworkPolicies apply.

    The Job itself has none of them, and the operators ignore pods whose Job they do not see.
    """
    writes = replace(place, destination=target) if target is not None and target.volume is not None else place
    to = place.destination
    pod = subject.feature.job_pod(subject, writes, defaults.assigned_uids)
    at = Location(place.schedule, to, subject.feature.prefix(subject, to), pod.labels, pod.inherited, pod.settings)
    template = listing_template(
        at, subject.application.package, subject.namespace, defaults.image, query, timeout, program
    )
    template = msgspec.structs.replace(template, scratch=scratch)
    if target is not None:
        template = with_target_access(template, target)
    job = defaults.registry.manifest(build_job(name, template))
    job["metadata"] = {"name": name, "namespace": subject.namespace, "labels": {MANAGED_BY_LABEL: MANAGER}}
    if subject.resource is not None and (entries := own_entries(subject.resource)):
        for part in (job, job["spec"]["template"]):
            part["metadata"] = with_defaults(part["metadata"], entries)
    limits = {
        "activeDeadlineSeconds": max(1, round(timeout)),
        "backoffLimit": 0,
        "ttlSecondsAfterFinished": TTL_SECONDS if program == PROGRAM else TTL_SECONDS + round(OUTAGE_SECONDS),
    }
    return job | {"spec": job["spec"] | limits}


class BucketJob:
    """A Job that has been created. Its methods raise BucketError."""

    def __init__(self, api: Api, job: Object, program: str, image: str, timeout: float) -> None:
        self._api = api
        self._program = program
        self._image = image
        self._timeout = timeout
        self.namespace, self._name, self._uid = (str(job["metadata"][f]) for f in ("namespace", "name", "uid"))
        self._started = time.monotonic()
        self._limit = min(timeout, START_SECONDS)
        self.stopped = threading.Event()
        """Ends the wait of a thread that no signal reaches."""

    def read[T](self, request: Callable[[], T]) -> T:
        """Make a request that is repeated during an outage of the API server. Raises ApiError."""
        return despite_outage(request, self._started + self._timeout)

    def running_pod(self) -> str | None:
        """Wait until the program has started. Return the name of its pod, or None if it has exited."""
        pod = self._await(lambda state: "running" in state or "terminated" in state)
        return None if "terminated" in self._state(pod) else str(pod["metadata"]["name"])

    def result[S: msgspec.Struct](self, action: str, type_: type[S]) -> S:
        """Wait until the program has exited, and return what it wrote. An injected sidecar can outlive it."""
        pod = self._await(lambda state: "terminated" in state)
        result = read_result([typed(pod, Pod)], BaseResult)
        if result.reason:
            raise BucketError(f"Cannot {action}: {result.reason}: {result.message}", reason=result.reason)
        path = POD.path(self.namespace, pod["metadata"]["name"])
        log = self.read(partial(self._api.request, "GET", f"{path}/log", query={"container": self._program}))
        if (found := from_log(log, type_)) is not None:
            return found
        if f"invalid choice: '{self._program}'".encode() in log or b"unrecognized arguments: --" in log:
            remedy = "Upgrade the operator, or give a newer image with --image."
            raise BucketError(f"Image {self._image} is too old to {action}. {remedy}")
        ended = self._state(pod)["terminated"]
        last = log.decode(errors="replace").strip().rpartition("\n")[2][:300] or ended.get("message", "")
        how = f"{ended.get('reason', 'Error')}, exit code {ended['exitCode']}"
        raise BucketError(f"The Job with image {self._image} ended without a result ({how}): {last}")

    def _await(self, reached: Callable[[Object], bool]) -> Object:
        api = self._api
        namespace = self.namespace
        name = self._name
        problem = ""
        while time.monotonic() < self._started + self._limit:
            time.sleep(poll_delay(time.monotonic() - self._started, POLL_SECONDS))
            if self.stopped.is_set():
                raise BucketError("Interrupted")
            current = self.read(partial(api.get, JOB, namespace, name))  # first, so that the pods are not older
            pods = self.read(partial(api.list_, POD, namespace, f"{JOB_NAME}={name}"))
            for pod in pods:
                self._limit = self._timeout if "running" in self._state(pod) else self._limit
                if reached(self._state(pod)):
                    return pod
            problem = next(filter(None, (start_error(typed(pod, Pod)) for pod in pods)), problem)
            if pull_error := _pull_error(pods):
                remedy = "Give the operator's image with --image, and check the namespace's pull secrets."
                raise BucketError(
                    f"Cannot pull {self._image} for the Job that reads the bucket ({pull_error}). {remedy}"
                )
            fields = f"involvedObject.uid={self._uid},reason=FailedCreate"
            for event in () if pods else self.read(partial(api.list_, CORE_EVENT, namespace, fields=fields)):
                raise BucketError(f"The pod that reads the bucket was rejected: {event.get('message', '')}")
            end = None if current is None else typed(current, Job).end
            if current is None or (end is not None and end.reason != "DeadlineExceeded"):
                raise BucketError(
                    f"Job {name} was deleted, or its pod evicted, before it had read the bucket. Try again."
                )
        advice = problem or "Check that NetworkPolicies let snapshot Jobs reach the destination, or raise --timeout."
        raise BucketError(f"Job {name} did not read the bucket within {self._limit:g}s. {advice}")

    def _state(self, pod: Object) -> Object:
        return next((c["state"] for c in pod["status"].get("containerStatuses", ()) if c["name"] == self._program), {})


def _pull_error(pods: list[Object]) -> str:
    for pod in pods:
        for container in (*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ())):
            waiting = container["state"].get("waiting", {})
            if waiting.get("reason") in _PULL_ERRORS:
                return f"{waiting['reason']}: {waiting.get('message', '')}"[:300]
    return ""


def typed[T](found: Object, type_: type[T]) -> T:
    """Decode an object as its operator does."""
    return msgspec.json.decode(msgspec.json.encode(found), type=type_)
