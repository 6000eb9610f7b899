"""Runs the real TLS rules and the issuer of one cluster against a fake API server."""

from __future__ import annotations

import base64
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import msgspec

from common.control.operator import World
from common.control.plan import Step
from common.features.certificates.calls import TlsCall
from common.features.certificates.issuer import Issuer
from common.kube.client import Client
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET
from common.kube.secrets import SecretCache, read_secret
from common.resources.decode import decode
from common.resources.kind import CustomResource
from etcd_operator.api import v1
from etcd_operator.cluster.observation import Observation
from etcd_operator.operator import OPERATOR
from etcd_operator.tls.act import CERTIFICATES
from etcd_operator.tls.observation import TlsConfig, desired_tls_config
from etcd_operator.tls.observe import observe_tls
from etcd_operator.tls.rules import certificate_steps
from tests.support.actions import action_name
from tests.support.etcd.observations import KEY, cluster
from tests.support.kube.api_server import ApiServer

DAY = 86400.0


class TlsHarness:
    """A cluster of three members with the TLS configuration of its spec."""

    def __init__(self, api: ApiServer, client: Client, resource: CustomResource) -> None:
        self.now = 1_800_000_000.0
        self.api = api
        self.client = client
        self.resource = resource
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: self.now)
        self.world.secrets = SecretCache(client)
        self.world.store(SECRET).decode = msgspec.json.Decoder(Object).decode
        self.trusts = {"db-0": "", "db-1": "", "db-2": ""}
        """The trust bundle that each pod was started with."""
        self.template = ""
        self.stale: tuple[str, ...] = ()
        self.managed = False

    @property
    def config(self) -> TlsConfig:
        return desired_tls_config(KEY.name, self.resource.spec.tls)

    @property
    def issuer(self) -> Issuer:
        secrets = CERTIFICATES.secrets(KEY, self.resource, self.world)
        return Issuer(OPERATOR.name, KEY, self.resource, secrets.desired, secrets.build, self.world, self.client)

    async def see(self) -> Observation:
        observed = await observe_tls(KEY, self.resource, self.resource.spec, self.config, self.template, self.world)
        whole = cluster("abc")
        made = whole.stateful_set
        assert made is not None
        found = msgspec.structs.replace(observed.certificates, stale=self.stale)
        return msgspec.structs.replace(
            whole,
            meta=self.resource.metadata,
            spec=self.resource.spec,
            now=self.now,
            tls=found,
            credentials=observed.credentials,
            stateful_set=msgspec.structs.replace(made, tls_config=self.config, trust=self.template)
            if self.managed
            else None,
            pods=tuple(msgspec.structs.replace(p, trust=self.trusts[p.name]) for p in whole.pods)
            if self.managed
            else (),
            members=whole.members if self.managed else (),
        )

    async def turn(self) -> list[str]:
        """Run the certificate steps of one reconcile, and return their descriptions."""
        steps = certificate_steps(await self.see())
        for step in steps:
            assert isinstance(step.action, TlsCall)
            await self.issuer.do(step.action)
        self.template = (await self.see()).tls.trust
        return [_describe(step) for step in steps]

    async def settle(self) -> list[str]:
        """Reconcile and restart the pods until nothing changes, and return all steps."""
        taken: list[str] = []
        for _ in range(20):
            if not (steps := await self.turn()):
                return taken
            taken += steps
            self.start()
        raise AssertionError(f"The certificates keep changing: {taken}")

    def start(self, *pods: str) -> None:
        """Start these pods, or all of them, from the current template."""
        self.managed = True
        for pod in pods or self.trusts:
            self.trusts[pod] = self.template

    def annotate(self, **annotations: str) -> None:
        prefixed = {f"triad.dev/{k.replace('_', '-')}": v for k, v in annotations.items()}
        meta = msgspec.structs.replace(self.resource.metadata, annotations=prefixed)
        self.resource.metadata = meta

    async def secret(self, name: str) -> Secret:
        found = await read_secret(self.client, KEY.namespace, name)
        assert found is not None, name
        return found

    async def put(self, name: str, data: dict[str, bytes], annotations: dict[str, str] | None = None) -> None:
        """Create a user-provided Secret."""
        encoded = {k: base64.b64encode(v).decode() for k, v in data.items()}
        metadata = {"name": name, "namespace": KEY.namespace, "annotations": annotations or {}}
        manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata}
        made = await self.api.put("secrets", {**manifest, "data": encoded})
        self.world.store(SECRET).put(msgspec.json.decode(msgspec.json.encode(made), type=Object))

    async def lose(self, name: str) -> None:
        await self.api.remove("secrets", KEY.namespace, name)
        self.world.store(SECRET).discard(KEY.namespace, name)


def _describe(step: Step) -> str:
    action: Any = step.action
    parts = getattr(action, "parts", ())
    by = "" if getattr(action, "by_newest", True) else " by the previous CA"
    return " ".join((action_name(action), *parts)) + by


@asynccontextmanager
async def tls_harness(**tls: Any) -> AsyncIterator[TlsHarness]:
    manifest = {
        "metadata": {"name": "db", "namespace": "default", "uid": "uid-of-db"},
        "spec": {"version": "3.6.16", "tls": tls},
    }
    resource = decode(v1.KIND, manifest)
    assert resource.problem is None, resource.problem
    api = ApiServer(KEY.namespace)
    async with api.client() as client:
        yield TlsHarness(api, client, resource)
