"""Runs the Job that deletes the expired backups of a retired history.

The namespace of the history may be gone or have a new owner, so the Job runs in that of the operator. Its credentials
reach only the folder that the history is in.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from common.control.errors.failures import failure_of
from common.control.operator import World
from common.features.backups.api import ClientEncryption
from common.features.backups.formats.report import EXPIRE_RETIRED_ACTION, PROGRAM, LocationsResult
from common.features.backups.formats.result import decode_result
from common.features.backups.job_settings import JobSettings
from common.features.backups.recovery.observe_retirement import job_failure
from common.features.backups.recovery.search import Location, listing_template
from common.features.backups.schedules.observe import JOB_NAME, job_image, termination_result
from common.features.backups.workloads.jobs import build_job, job_name
from common.features.classes.backups.api import ClassDestination
from common.features.classes.backups.credentials import obtain, read_source
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.keys import namespace_keys
from common.features.classes.backups.platform_secrets import PlatformSecrets, Purpose
from common.json_types import JsonDict
from common.kube.errors import Conflict, Forbidden
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Job, Pod
from common.kube.resource import JOB, POD, SECRET
from common.resources.kind import CustomResource
from common.storage.failure import ACCESS_DENIED, STORAGE_ERROR, Failure
from common.workload import names
from common.workload.assigned_uids import without_fixed_ids
from common.workload.manifests import encode_data, json_digest, object_metadata, owner_reference
from common.workload.retirement import Retirement

APPLICATION = "backup-expiry"
DEADLINE_SECONDS = 3600.0
"""A Job that is stopped leaves the rest to the next one."""
POLL_SECONDS = 10.0
UNREAD_RESULT_SECONDS = 3600
"""Kubernetes deletes a finished Job, and with it the Secrets, if no operator has done so by then."""


class Expiry(NamedTuple):
    """What to delete."""

    grant: Grant
    place: ClassDestination
    retirement: Retirement
    is_whole_prefix: bool
    present_uid: str
    """That of the cluster that has the name now, if one does."""


class ExpiryJobs:
    """The Jobs of one class."""

    def __init__(self, package: str, cluster_class: CustomResource, world: World, lookup: Lookup) -> None:
        self._package = package
        self._class = cluster_class
        self._world = world
        self._lookup = lookup
        self._client = lookup.client
        self._platform = PlatformSecrets(lookup)

    async def run(self, expiry: Expiry) -> LocationsResult:
        """Return the result of a Job, which may have started before a restart. Raises Failure or ApiError."""
        try:
            return await self._run(expiry)
        except (Forbidden, LookupForbidden) as error:
            problem = f"The operator must be allowed to run a Job with Secrets in namespace {self._platform.namespace}"
            remedy = "With watchNamespaces, add that one to the list"
            raise Failure(ACCESS_DENIED, f"{problem}. {remedy}. {failure_of(error).message}") from error

    async def _run(self, expiry: Expiry) -> LocationsResult:
        namespace = self._platform.namespace
        name = job_name(expiry.grant.application, f"expire-{json_digest(expiry)[:12]}")
        secrets = await self._secrets(name, expiry)
        with suppress(Conflict):
            await self._client.create(self._manifest(name, expiry))
        job = await self._read(name)
        owner = owner_reference(JOB, job.metadata) | {"blockOwnerDeletion": False}
        identity = {"apiVersion": SECRET.api_version, "kind": SECRET.kind}
        try:
            for secret, data in secrets.items():
                metadata = object_metadata(namespace, secret, job.metadata.labels, owner)
                with suppress(Conflict):
                    await self._client.create({"metadata": metadata, "data": encode_data(data)} | identity)
            while job.end is None:
                await asyncio.sleep(POLL_SECONDS)
                job = await self._read(name)
            pods = await self._lookup.live_list(POD, namespace, Pod, f"{JOB_NAME}={name}")
        finally:
            await self._client.delete(JOB, namespace, name, job.metadata.uid)
        result = termination_result(pods, lambda message: decode_result(message, LocationsResult))
        if result is None or result.remaining is None:
            raise Failure(STORAGE_ERROR, job_failure(job, pods) or f"The result of Job {name} was lost")
        return result

    async def _read(self, name: str) -> Job:
        if (job := await self._lookup.live(JOB, self._platform.namespace, name, Job)) is None:
            raise Failure(STORAGE_ERROR, f"Job {name} was deleted")
        return job

    async def _secrets(self, name: str, expiry: Expiry) -> dict[str, Mapping[str, bytes]]:
        grant = expiry.grant
        source = await read_source(expiry.place, grant.namespace, self._platform)
        secrets: dict[str, Mapping[str, bytes]] = {
            name: (await obtain(grant, expiry.place, source, self._platform)).data
        }
        if (encryption := grant.backups.client_encryption) is not None:
            root = await self._platform.read(encryption.secret_name, Purpose.ENCRYPTION)
            secrets[f"{name}-keys"] = namespace_keys(root, grant.folder_name, {}).data
        return secrets

    def _manifest(self, name: str, expiry: Expiry) -> JsonDict:
        grant = expiry.grant
        keys = ClientEncryption(secret_name=f"{name}-keys") if grant.backups.client_encryption else None
        destination = replace(grant.destination(expiry.place), secret_name=name, client_encryption=keys)
        pod = without_fixed_ids({}) if self._world.assigns_uids else {}
        labels = {names.APPLICATION_LABEL: APPLICATION}
        location = Location("", destination, destination.prefix or "", labels, pod, JobSettings())
        query = {
            "action": EXPIRE_RETIRED_ACTION,
            "retirement": msgspec.json.encode(expiry.retirement).decode(),
            "whole-prefix": expiry.is_whole_prefix,
            "owner-uid": expiry.present_uid,
        }
        namespace = self._platform.namespace
        template = listing_template(location, self._package, namespace, job_image(), query, DEADLINE_SECONDS, PROGRAM)
        owner = owner_reference(self._class.kind.resource, self._class.metadata) | {"blockOwnerDeletion": False}
        manifest = build_job(name, replace(template, owner=owner))
        manifest["spec"]["ttlSecondsAfterFinished"] = UNREAD_RESULT_SECONDS
        return self._world.registry.manifest(manifest)
