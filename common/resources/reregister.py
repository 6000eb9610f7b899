"""Registers a CRD again that was deleted while the operator runs.

Only CRDs that had triad's label are restored. One that another tool installed is left to that tool.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Callable, Sequence

from common.kube.client import Client
from common.kube.errors import ApiError, Forbidden
from common.kube.objects import Object
from common.kube.resource import CRD
from common.resources.crd import MANAGED_BY, MANAGED_BY_TRIAD
from common.resources.register import Crd, RegistrationError, installs_crds, register

log = logging.getLogger(__name__)

POLL_SECONDS = 10.0
ONE_DELETED_SECONDS = 30.0
SEVERAL_DELETED_SECONDS = 600.0  # that is how an uninstall starts, or a change to the CRDs of another project


class CrdRestorer:
    """Notices deleted CRDs, and registers them unless the operator is stopped first."""

    def __init__(
        self, client: Client, crds: Sequence[Crd], field_manager: str, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._client = client
        self._crds = {crd["metadata"]["name"]: crd for crd in crds}
        self._field_manager = field_manager
        self._clock = clock
        self._present: set[str] = set()
        self._deleted_at: dict[str, float] = {}

    async def run(self) -> None:
        """Check periodically, until cancelled."""
        while True:
            try:
                await self.check()
            except Forbidden as error:
                log.debug("No permission to restore CRDs", extra={"error": str(error)})
            except (ApiError, RegistrationError, OSError, TimeoutError) as error:
                log.warning("Cannot check or restore the CRDs", extra={"error": str(error)})
            await asyncio.sleep(POLL_SECONDS)

    async def check(self) -> None:
        """Register the deleted CRDs if the last deletion was long enough ago."""
        if not installs_crds():
            return
        present = await self._labelled()
        now = self._clock()
        newly_deleted = [name for name in self._present - present if await self._client.get(CRD, None, name) is None]
        self._present = present
        self._deleted_at = {name: at for name, at in self._deleted_at.items() if name not in present}
        self._deleted_at |= dict.fromkeys(newly_deleted, now)
        if not self._deleted_at:
            return
        names = sorted(self._deleted_at)
        delay = ONE_DELETED_SECONDS if len(names) == 1 else SEVERAL_DELETED_SECONDS
        if newly_deleted:
            message = f"Registering deleted CRDs again in {delay:.0f} s. To remove them, uninstall the operator."
            log.warning(message, extra={"crds": names})
        if now - max(self._deleted_at.values()) >= delay:
            await register(self._client, [self._crds[name] for name in names], self._field_manager)
            self._present |= await self._labelled()
            self._deleted_at.clear()

    async def _labelled(self) -> set[str]:
        listed, _ = await self._client.list_(CRD, None, Object, f"{MANAGED_BY}={MANAGED_BY_TRIAD}", only_metadata=True)
        return {crd.metadata.name for crd in listed} & self._crds.keys()
