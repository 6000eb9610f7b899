"""Keeps the access to another namespace's backups for as long as a cluster needs it, and no longer."""

import logging
from functools import partial
from typing import override

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Plan
from common.control.upkeep import BackgroundWork, Upkeep
from common.features.backups.recovery.consent import readers_of
from common.features.backups.recovery.named_cluster import recorded_access, source_secret
from common.features.backups.recovery.progress import is_starting
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.features.classes.backups.keeper import CHECK_SECONDS, CONFLICT_RETRY_SECONDS, RETRY_SECONDS
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.secrets import secret_version
from common.resources.kind import CustomResource, Kind
from common.workload.restore_from import split_reference
lazy from common.features.classes.sharing.delivery import SourceDelivery

log = logging.getLogger(__name__)


class SourceAccessKeeper(Upkeep):
    """The search for backups reports the result, which it finds on the Secret."""

    def __init__(self, operator: str, class_kind: Kind, world: World, client: Client) -> None:
        self._operator = operator
        self._class_kind = class_kind
        self._world = world
        self._client = client
        self._work = BackgroundWork(lambda: world.now, world.requeue)

    @override
    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        if resource.kind.classes is None:
            return None
        reference = _needed_source(self._world.resource(key) or resource)
        if not reference and recorded_access(resource, self._world) is None:
            self.forget(key)
            return None
        self._work.start_if_due(
            key, self._inputs(resource, reference), partial(self._deliver, key, resource, reference)
        )
        return Plan(requeue_after=self._work.delay(key))

    @override
    def forget(self, key: Key) -> None:
        self._work.forget(key)

    def _inputs(self, resource: CustomResource, reference: str) -> object:
        meta = resource.metadata
        source = self._world.custom[resource.kind.key].get(*split_reference(reference, meta.namespace))
        consent = None if source is None else (readers_of(source), source.class_record)
        secret = self._world.find_secret(meta.namespace, source_secret(resource))
        return meta.uid, reference, consent, None if secret is None else secret_version(secret.metadata)

    async def _deliver(self, key: Key, resource: CustomResource, reference: str) -> float:
        delivery = SourceDelivery(self._operator, self._class_kind, resource, self._world, self._client)
        try:
            if not reference:
                await delivery.withdraw()
            elif not await delivery.grant(reference):
                return RETRY_SECONDS
        except Conflict:
            return CONFLICT_RETRY_SECONDS
        except Exception as error:
            log.warning("Cannot write the Secrets for the source's backups", extra={"key": str(key)}, exc_info=error)
            return RETRY_SECONDS
        return CHECK_SECONDS


def _needed_source(cluster: CustomResource) -> str:
    """Return the `NAMESPACE/NAME` whose backups a cluster needs now, or an empty string."""
    request = read_request(restore_fields(cluster), cluster.metadata)
    is_needed = "/" in request.named_cluster and (request.schedule or is_starting(cluster))
    return request.named_cluster if is_needed else ""
