"""The hook through which clusters get their class. See `common.features.classes`."""

from __future__ import annotations

from common.control.key import Key
from common.control.plan import Plan
from common.kube.client import Client
from common.resources.kind import CustomResource


class ClassHook[WorldT]:
    """This default is for an operator without classes. Every method takes a resource of any kind."""

    def watch(self, world: WorldT) -> None:
        """Requeue the clusters of a class when it changes."""

    async def record(self, key: Key, resource: CustomResource, world: WorldT, client: Client) -> CustomResource:
        """Store what the resource takes from its class before it is planned, and return its new state."""
        return resource

    async def assume_record(self, key: Key, world: WorldT) -> None:
        """For a preview: put the resource into the cache as `record` would leave it, without a write."""

    async def check(self, key: Key, resource: CustomResource, world: WorldT) -> None:
        """Raise Refused if the resource waits for its class, or if its edit breaks a limit."""

    async def report(self, key: Key, resource: CustomResource, plan: Plan, world: WorldT) -> Plan | None:
        """Return the conditions and annotations to add to a plan."""
        return None
