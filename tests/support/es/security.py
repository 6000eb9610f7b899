"""Runs the real TLS and user rules and their calls for one cluster against a fake API server."""

from __future__ import annotations

import base64
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Call, Plan, Step
from common.kube.client import Client
from common.kube.objects import Object, RawObject, Secret
from common.kube.resource import CONFIG_MAP, SECRET
from common.kube.secrets import SecretCache, read_secret
from common.resources.kind import CustomResource
from es_operator.auth.rules import sync_mounted_secrets, user_steps
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import observe_security
from es_operator.membership.bootstrap import desired_config_map
from es_operator.operator import OPERATOR
from es_operator.tls.rules import certificate_steps
from es_operator.upgrade.rules import target_release
from tests.support.actions import action_name
from tests.support.es.observations import replaced, resource, running, spec_of
from tests.support.kube.api_server import ApiServer

DAY = 86400.0


class Stage:
    """A three-node cluster with the TLS configuration of its spec."""

    def __init__(self, api: ApiServer, client: Client, found: CustomResource, kind: str) -> None:
        self.now = 1_800_000_000.0
        self.api = api
        self.client = client
        self.resource = found
        self.kind = kind
        self.key = Key(found.kind.key, "ns", "c")
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: self.now)
        self.world.secrets = SecretCache(client)
        self.world.store(SECRET).decode = msgspec.json.Decoder(Object).decode
        self.runs = False
        self.unfollowed: dict[str, tuple[str, ...]] = {}
        """During a CA rotation, the pods that do not trust the new CA or still serve an old certificate."""

    async def see(self) -> Observation:
        observed = await observe_security(self.key, self.resource, self.world)
        if not self.runs:
            return observed
        nodes = running(spec_of(), "v1")
        tls = msgspec.structs.replace(observed.tls, **{"untrusting_pods": (), "stale": (), **self.unfollowed})
        return replaced(
            observed, tls=tls, workloads=nodes.workloads, pods=nodes.pods, cluster=nodes.cluster, now=self.now
        )

    async def turn(self) -> list[str]:
        """Reconcile certificates and users once, and return the calls."""
        observed = await self.see()
        steps = (*certificate_steps(observed), *user_steps(observed))
        self.world.custom[self.key.kind].discard(self.key.namespace, self.key.name)
        self.world.custom[self.key.kind].put(self.resource)
        for step in steps:
            assert isinstance(step.action, Call)
            await OPERATOR.act(step.action, self.key, self.world, self.client)
        return [_words(step) for step in steps]

    async def start(self) -> None:
        """Create all Secrets, record the TLS configuration and start the nodes."""
        observed = await self.see()
        written = msgspec.json.encode(desired_config_map(observed, target_release(observed)))
        self.world.store(CONFIG_MAP).put(msgspec.json.decode(written, type=RawObject))
        while await self.turn():
            pass
        self.runs = True

    async def refresh_plan(self) -> Plan:
        return sync_mounted_secrets(await self.see()) or Plan()

    def edit(self, spec: dict[str, Any], **annotations: str) -> None:
        """Apply a user's edit to the resource."""
        self.resource = resource(spec, self.kind)
        prefixed = {f"triad.dev/{k.replace('_', '-')}": v for k, v in annotations.items()}
        self.resource.metadata = msgspec.structs.replace(self.resource.metadata, annotations=prefixed)

    async def secret(self, name: str) -> Secret:
        found = await read_secret(self.client, "ns", name)
        assert found is not None, name
        return found

    async def put(self, name: str, data: dict[str, bytes]) -> None:
        """Create or update a user-provided Secret."""
        encoded = {k: base64.b64encode(v).decode() for k, v in data.items()}
        manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": "ns"}}
        made = await self.api.put("secrets", {**manifest, "data": encoded})
        self.world.store(SECRET).put(msgspec.json.decode(msgspec.json.encode(made), type=Object))

    async def lose(self, name: str) -> None:
        await self.api.remove("secrets", "ns", name)
        self.world.store(SECRET).discard("ns", name)


def _words(step: Step) -> str:
    action: Any = step.action
    parts: tuple[str, ...] = getattr(action, "parts", ()) or getattr(action, "new_passwords", ())
    by = "" if getattr(action, "by_newest", True) else " by the former"
    return " ".join((action_name(action), *parts)) + by


@asynccontextmanager
async def stage(spec: dict[str, Any] | None = None, kind: str = "v1") -> AsyncIterator[Stage]:
    found = resource(spec or spec_of(), kind)
    api = ApiServer("ns")
    async with api.client() as client:
        yield Stage(api, client, found, kind)
