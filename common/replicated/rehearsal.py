"""What the reconciler of rehearsals needs to know about a replicated application."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from functools import partial

from common.control.admission import Admission, Operation
from common.control.operator import World
from common.control.plan import Reason
from common.control.reconcile.bookkeeping import resource_key
from common.features.certificates.secret_keys import certificate_volume
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.values import CheckAccess, Comparison, RestoredBackup
from common.json_types import JsonDict, JsonMapping
from common.replicated import objects, origin, rehearsal_spec
from common.replicated.api import RestoreSource
from common.replicated.application import TLS_DIRECTORY, Rehearsals, ReplicatedApplication
from common.replicated.observation import RESTORED
from common.replicated.observe import CredentialMissing, connections, error_text, observe_objects
from common.resources.kind import CustomResource
from common.workload.manifests import json_digest
from common.workload.pod_template import find_container
from common.workload.registry import image_tag

CREDENTIALS_DIRECTORY = "/var/run/credentials"
FINGERPRINT_TIMEOUT_SECONDS = 30.0
MAX_FINGERPRINT_LENGTH = 200


def rehearsal_application(
    app: ReplicatedApplication, rehearsals: Rehearsals, blocker: Callable[[Admission, World], Operation | None]
) -> RehearsalApplication[RestoreSource]:
    """Return the rehearsals of an application."""
    return RehearsalApplication(
        operator=app.operator_name,
        kind=app.rehearsal_kind,
        cluster_kinds=(app.kind,),
        current_spec=lambda original, world: original.spec,
        version=partial(_version, app),
        source=partial(_source, app),
        destinations=lambda original, source, world: filter(None, [source.destination]),
        isolate=partial(rehearsal_spec.isolate, app, rehearsals),
        restored=partial(_restored, app),
        fingerprint=partial(_fingerprint, app, rehearsals),
        compare=partial(_compare, app),
        check_access=partial(_check_access, app),
        blocker=blocker,
    )


def _version(app: ReplicatedApplication, spec: JsonMapping) -> str:
    image = find_container(spec.get("podTemplate") or {}, app.name).get("image")
    return image_tag(str(image or "")) or str(spec.get("version", ""))


async def _source(app: ReplicatedApplication, original: CustomResource, world: World) -> RestoreSource | Reason:
    return rehearsal_spec.newest_snapshot(app, observe_objects(app, resource_key(original), original, world))


def _restored(app: ReplicatedApplication, copy: CustomResource, world: World) -> RestoredBackup | Reason | None:
    observed = observe_objects(app, resource_key(copy), copy, world)
    if RESTORED in observed.state:
        restored = origin.recorded(observed)
        snapshot = None if restored is None else restored.snapshot
        return RestoredBackup(observed.state[RESTORED], "" if snapshot is None else snapshot.time)
    job = observed.restore
    if job is not None and job.ended and not job.succeeded:
        return Reason("RestoreFailed", f"{job.result.reason}: {job.result.message}")
    return None


async def _fingerprint(
    app: ReplicatedApplication, rehearsals: Rehearsals, copy: CustomResource, before: JsonMapping | None, world: World
) -> JsonDict | Reason:
    """Return the fingerprint of each member, by its name."""
    if rehearsals.fingerprint is None:
        return {}
    found = {}
    try:
        async with connections(app, resource_key(copy), copy.spec, world) as members:
            for name, member in sorted(members.items()):
                try:
                    text = await asyncio.wait_for(rehearsals.fingerprint(member), FINGERPRINT_TIMEOUT_SECONDS)
                except Exception as error:  # each client library has its own
                    return Reason("WaitingForMembers", f"Cannot read the data of {name}: {error_text(error, member)}")
                found[name] = _shortened(text, member.mask(text))
    except CredentialMissing as error:
        return Reason("WaitingForMembers", f"Cannot read the data: {error}")
    if len(found) < copy.spec.size or (before is None and len(set(found.values())) > 1):
        return Reason("WaitingForMembers", "Waiting for all members to report the same data")
    return found


def _shortened(text: str, masked: str) -> str:
    """Return a text for the status, which still differs whenever the whole text does."""
    shown = masked[:MAX_FINGERPRINT_LENGTH]
    return text if shown == text else f"{shown}... (digest {json_digest(text)})"


def _compare(app: ReplicatedApplication, before: JsonMapping, after: JsonMapping) -> Comparison:
    if not before or not after:
        return Comparison(None, f"{app.operator_name} has no fingerprint, so the data is not compared")
    expected = min(before.values())
    for name, found in after.items():
        if found != expected:
            return Comparison(False, f"The data of {name} has changed. Before: {expected}. After: {found}")
    return Comparison(True, f"Every member has the same data as before: {expected}")


def _check_access(app: ReplicatedApplication, copy: CustomResource, world: World) -> CheckAccess:
    key = resource_key(copy)
    variables = {"TRIAD_HOST": objects.service_host(key), "TRIAD_PORT": str(app.port)}
    volumes = [certificate_volume("tls", objects.desired_certificates(key).secrets["admin"])]
    mounts = [{"name": "tls", "mountPath": TLS_DIRECTORY, "readOnly": True}]
    if app.credentials is not None and (credentials := app.credentials(key.name, copy.spec)):
        sources = [
            {"secret": {"name": credential.secret, "items": [{"key": credential.key, "path": name}]}}
            for name, credential in sorted(credentials.items())
        ]
        volumes.append({"name": "credentials", "projected": {"sources": sources}})
        mounts.append({"name": "credentials", "mountPath": CREDENTIALS_DIRECTORY, "readOnly": True})
    return CheckAccess(
        env=[{"name": name, "value": value} for name, value in variables.items()],
        volumes=volumes,
        mounts=mounts,
        pod_template=objects.job_inheritance(app, copy.spec.pod_template),
    )
