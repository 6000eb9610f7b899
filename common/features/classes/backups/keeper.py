"""Keeps the Secrets that a class grants up to date, in every state of their cluster.

The requests run beside the reconciles, so that a token service that does not answer delays no repair.
"""

from __future__ import annotations

import asyncio
import logging
from dataclasses import dataclass
from functools import partial
from typing import override

from common.control.errors.failures import failure_of
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Condition, Plan, SpecFinding
from common.control.upkeep import BackgroundWork, Upkeep
from common.control.verdict import MAX_MESSAGE_LENGTH, RETIRED, failing_condition
from common.features.classes.backups.grant import Grant, recorded_grant, shared_with, sharing_sentence
from common.features.classes.backups.owner import FOLDER_TAKEN, Decision, class_decision
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.secrets import secret_version
from common.resources.kind import CustomResource, Kind
lazy from common.features.classes.backups.delivery import Delivery

log = logging.getLogger(__name__)

BACKUP_ACCESS = "BackupAccessGranted"
RETIRED_BY_CLASS = "RetiredByClass"
CHECK_SECONDS = 120.0
"""No watch reports that the platform has changed a Secret, that a renewal is due, or that a folder has a new owner."""
RETRY_SECONDS = 30.0
CONFLICT_RETRY_SECONDS = 1.0
FIRST_DELIVERY_SECONDS = 5.0
"""How long a new cluster waits for its Secrets, without which its first Job would not start."""


@dataclass
class _Access:
    """What is known about one cluster."""

    condition: Condition | None = None
    retired: str | None = None


class BackupAccessKeeper(Upkeep):
    """Starts the deliveries of one operator, and reports their results."""

    def __init__(
        self, operator: str, class_kind: Kind, generations: dict[str, str], world: World, client: Client
    ) -> None:
        """`generations` receives, by the UID of a cluster, the one that it has to record before it gets access."""
        self._operator = operator
        self._generations = generations
        self._class_kind = class_kind
        self._world = world
        self._client = client
        self._known: dict[Key, _Access] = {}
        self._work = BackgroundWork(lambda: world.now, world.requeue)

    @override
    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        grant = recorded_grant(resource)
        if grant is None:
            self.forget(key)
            return None
        access = self._known.setdefault(key, _Access())
        decision = self._decision(resource)
        inputs = (self._inputs(resource, grant), decision)
        task = self._work.start_if_due(key, inputs, partial(self._deliver, key, resource, grant, decision, access))
        if task is not None and access.condition is None and not resource.condition(BACKUP_ACCESS):
            await asyncio.wait([task], timeout=FIRST_DELIVERY_SECONDS)
        conditions = (access.condition or _reported(resource), *_retirement(resource, access.retired))
        return Plan(conditions=conditions, requeue_after=self._work.delay(key))

    @override
    def forget(self, key: Key) -> None:
        self._known.pop(key, None)
        self._work.forget(key)

    def _inputs(self, resource: CustomResource, grant: Grant) -> object:
        secrets = filter(None, (self._world.find_secret(grant.namespace, name) for name in grant.secret_names))
        return (
            resource.metadata.uid,
            grant,
            shared_with(resource),
            [secret_version(secret.metadata) for secret in secrets],
        )

    def _decision(self, resource: CustomResource) -> Decision:
        """A handover follows a disaster, so it is read from the class and waits for no rollout."""
        name = resource.class_record.name if resource.class_record else ""
        return class_decision(self._class_kind, name, self._world.custom[self._class_kind.key].get("", name))

    async def _deliver(
        self, key: Key, resource: CustomResource, grant: Grant, decision: Decision, access: _Access
    ) -> float:
        """Return the seconds until the next delivery."""
        try:
            decision = decision.among(self._world.custom[self._class_kind.key])
            delivery = Delivery(self._operator, resource, grant, decision, self._world, self._client)
            current, former, generation, retired = await delivery.run()
        except Conflict:
            return CONFLICT_RETRY_SECONDS
        except Exception as error:
            log.warning("Cannot write the Secrets for backups", extra={"key": str(key)}, exc_info=error)
            failure = failure_of(error)
            access.condition = Condition(BACKUP_ACCESS, "False", failure.reason, failure.message)
            return RETRY_SECONDS
        if generation != grant.generation:
            self._generations[resource.metadata.uid] = generation
        elif current:
            access.condition = failing_condition(BACKUP_ACCESS, current)
        else:
            access.condition = _granted(grant, shared_with(resource), former)
        access.retired = access.retired if retired is None else retired
        return CHECK_SECONDS if all(one.reason == FOLDER_TAKEN for one in (*current, *former)) else RETRY_SECONDS


def _granted(grant: Grant, readers: tuple[str, ...], former: list[SpecFinding]) -> Condition:
    place = grant.backups.destination
    url = grant.folder_url(place)
    message = f"Secret {grant.credentials_secret(place)} has the credentials of this namespace for {url}"
    if any(one.gcs is not None for one in grant.places):
        message += ". The permissions of the Google service account were not checked"
    if readers:
        message += f". {sharing_sentence(readers)}"
    for finding in former:
        message += f". Only for a former destination: {finding.message}"
    return Condition(BACKUP_ACCESS, "True", "CredentialsIssued", message[:MAX_MESSAGE_LENGTH])


def _retirement(resource: CustomResource, message: str | None) -> tuple[Condition, ...]:
    """The stored condition stands until a delivery has read the records."""
    stored = resource.condition(RETIRED)
    if message is None and stored.get("reason") == RETIRED_BY_CLASS:
        message = stored["message"]
    return (Condition(RETIRED, "True", RETIRED_BY_CLASS, message),) if message else ()


def _reported(resource: CustomResource) -> Condition:
    """Return the stored condition, which stands until the first delivery of this process has ended."""
    if stored := resource.condition(BACKUP_ACCESS):
        return Condition(BACKUP_ACCESS, stored["status"], stored.get("reason", ""), stored.get("message", ""))
    return Condition(BACKUP_ACCESS, "Unknown", "RequestingCredentials", "Requesting the credentials for backups")
