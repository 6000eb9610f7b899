"""Checks each snapshot destination from inside the namespace, with the identity of the backup Jobs."""

from __future__ import annotations

from collections.abc import Iterator

from common.cli.backup.bucket import BucketError, read_bucket
from common.cli.backup.image import job_defaults
from common.cli.backup.places import MissingReference, find_places, url_of
from common.cli.backup.subject import subject_of
from common.cli.doctor.findings import Check, Finding
from common.cli.doctor.survey import Namespace, explain
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.cli.terminal import note
from common.kube.errors import ApiError
from common.storage.failure import CREDENTIALS_MISSING

BUCKETS = Check("Buckets")
TIMEOUT_SECONDS = 120.0


def check_buckets(namespace: Namespace, images: set[str], *, jobs: bool) -> Iterator[Finding]:
    """Check the destinations of all clusters, and add the images of the Jobs that ran to `images`."""
    api = namespace.survey.per_cluster_api
    checked = 0
    for cluster in namespace.clusters:
        try:
            subject = subject_of(cluster)
        except CommandError as error:
            checked += 1
            yield BUCKETS.not_checked(str(error), f"Correct the spec of {cluster}.")
            continue
        if subject is None:
            continue
        # Schedules come first, and name a destination that on-demand snapshots share.
        distinct = {place.destination: place for place in reversed(find_places(api, subject))}
        for place in reversed(distinct.values()):
            checked += 1
            if jobs:
                yield _probe(namespace, subject, place, images)
            else:
                remedy = f"Run triad doctor -n {namespace.name} without --no-jobs."
                yield BUCKETS.not_checked(f"{url_of(subject, place)} of {subject}: the check needs a Job", remedy)
    if namespace.clusters and not checked:
        yield BUCKETS.not_checked("No cluster has a snapshot destination", "Add a snapshot schedule to take backups.")


def _probe(namespace: Namespace, subject: Subject, place: Place, images: set[str]) -> Finding:
    api = namespace.survey.api
    url = url_of(subject, place)
    note(f"Checking {url} with a Job in namespace {namespace.name}")
    remedy = f"Correct the destination of {place.origin}, its Secret or the bucket's policy."
    try:
        read_bucket(api, subject, place, probe=True, timeout=TIMEOUT_SECONDS)
        finding = BUCKETS.ok(f"{subject} can list {url}")
    except BucketError as error:
        finding = judge_error(subject, url, error, remedy)
        if not error.reason:  # no evidence that its image can be pulled
            return finding
    except MissingReference as error:
        return BUCKETS.failed(f"{subject}: {error.name} for {url} does not exist", remedy)
    except ApiError as error:
        return BUCKETS.not_checked(f"{url} of {subject}: {explain(error, 'read the result of the Job')}")
    images.add(job_defaults(api, subject.application, namespace.name).image)
    return finding


def judge_error(subject: Subject, url: str, error: BucketError, remedy: str) -> Finding:
    """Judge a Job that did not list a destination. `remedy` is for a fault of the destination."""
    command = f"`triad backup {subject.argument}`"
    if not error.reason:
        return BUCKETS.not_checked(f"{url} of {subject}: {error}", f"Run {command} to try it.")
    if error.reason == CREDENTIALS_MISSING and subject.application.package == "es_operator":
        return BUCKETS.not_checked(f"{subject}: {error}", f"If only the nodes have a role, try {command}.")
    return BUCKETS.failed(f"{subject}: {error}", remedy)
