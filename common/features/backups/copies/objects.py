"""The CronJob of a scheduled copy, and what every Job needs to write to a second destination. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.features.backups.api import Destination
from common.features.backups.formats.report import PROGRAM
from common.features.backups.recovery.search import Location, listing_template
from common.features.backups.schedules.copy_names import COPY_APPLICATION, COPY_LABEL
from common.features.backups.schedules.observed_copies import DesiredCopy, ObservedCopies
from common.features.backups.workloads.arguments import TARGET_CREDENTIALS_DIRECTORY, TARGET_MOUNT, lineage_options
from common.features.backups.workloads.job_pods import Manifest, access_patch
from common.features.backups.workloads.jobs import JobTemplate, SecretMount, build_cron_job, copy_name
from common.keys import core_keys
from common.workload import names

DEADLINE_SECONDS = 21600.0
"""The next run continues where one that exceeds it has stopped."""
DESTINATION_ANNOTATION = core_keys.COPY_DESTINATION


def copy_options(target: Destination, prefix: str) -> dict[str, object]:
    """Return the options of the `backups` program for a copy. `--target` has the fields of a BucketConfig."""
    options = {"bucket": target.name, "path-style": target.path_style, **target.options(TARGET_CREDENTIALS_DIRECTORY)}
    options["endpoint"] = options.pop("s3-endpoint")
    config = {name.replace("-", "_"): value for name, value in options.items() if value}
    return {"action": "copy", "target": msgspec.json.encode(config).decode(), "target-prefix": prefix}


def with_target_access(template: JobTemplate, target: Destination) -> JobTemplate:
    """Add the Secret, the identity and the PVC of a copy's destination."""
    mounts = {TARGET_MOUNT: SecretMount(target.secret_name)} if target.secret_name else {}
    return replace(template, secrets={**template.secrets, **mounts}, pod_patch=access_patch(target, template.program))


def identity_conflict(source: Destination, target: Destination) -> str:
    """Return the field in which two destinations ask one pod for different identities, or an empty string."""
    for field, ours, theirs in (
        ("serviceAccountName", source.service_account_name, target.service_account_name),
        ("webIdentity", source.web_identity, target.web_identity),
    ):
        if ours and theirs and ours != theirs:
            return field
    return ""


def copy_cron_job(copies: ObservedCopies, copy: DesiredCopy, image: str, *, suspend: bool) -> Manifest:
    """Return the CronJob of a copy."""
    pod = copy.pod
    query = {
        **copy_options(copy.spec.destination, copy.target_prefix),
        "scheduled": True,
        "keep": copy.spec.retention.count,
        "max-age": copy.spec.retention.oldest,
        **lineage_options(copies.annotations, None),
    }
    source = Location(copy.name, copy.source, copy.prefix, pod.labels, pod.pod_template, pod.settings)
    template = listing_template(source, pod.package, copies.key.namespace, image, query, DEADLINE_SECONDS, PROGRAM)
    cron_job = build_cron_job(
        copy_name(copies.key.name, copy.name),
        with_target_access(replace(template, owner=copies.owner), copy.spec.destination),
        copy.spec.schedule,
        suspend=suspend or copy.spec.suspend,
        time_zone=copy.time_zone,
    )
    labels = {**pod.labels, names.APPLICATION_LABEL: COPY_APPLICATION, COPY_LABEL: copy.name}
    cron_job["metadata"]["labels"] = labels
    cron_job["spec"]["jobTemplate"]["metadata"] = {"labels": labels, "annotations": {DESTINATION_ANNOTATION: copy.url}}
    return cron_job
