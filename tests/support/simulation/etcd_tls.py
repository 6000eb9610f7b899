"""The etcd simulation with a switch to TLS in it: who can connect to whom follows from the flags of each pod.

No certificates exist here. A member can dial an https peer URL if it has the flag for one.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable, Iterator, Mapping
from contextlib import asynccontextmanager, contextmanager
from copy import copy
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import msgspec

from common.kube.resource import PVC, SECRET
from etcd_operator.client.cluster import EtcdError, MemberListEntry, MemberStatus
from etcd_operator.cluster.state import INITIAL_CLUSTER, INITIAL_STATE
from etcd_operator.tls.observation import TLS_ANNOTATION, Credentials
from etcd_operator.tls.observe import TlsAccess, observe_tls
from tests.support.simulation.etcd.raft import Process
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.session import FakeSession, Network
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.invariants import InvariantViolation

SECRETS = {"mode": "Secrets", "peerSecret": "peer", "serverSecret": "server", "clientSecret": "client"}
CREDENTIALS = Credentials(ca_bundle=b"ca", server_name="db")


class TlsWorld(EtcdWorld):
    """A cluster that starts without TLS. The simulated etcd knows each member by its http URL."""

    def __init__(self, seed: int, tracing: bool = False) -> None:
        super().__init__(seed, tracing)
        self.schemes: dict[int, tuple[str, ...]] = {}
        """The schemes of each member's peer URLs, if they are not just http."""
        self.was_denied = False
        self.network = TlsNetwork(self)
        for name in ("peer", "server", "client"):
            files = dict.fromkeys(("ca.crt", "tls.crt", "tls.key"), "placeholder")
            self.api.server.create({"metadata": {"name": name}, "stringData": files}, SECRET)
        self._start_member, self.etcd.start = self.etcd.start, self._start_if_urls_match

    @contextmanager
    def connected(self) -> Iterator[None]:
        async def with_credentials(*arguments: Any) -> TlsAccess:
            offline = copy(arguments[-1])
            offline.secrets = None  # so that the placeholders are not parsed
            found = (await observe_tls(*arguments[:-1], offline)).certificates
            return TlsAccess(found, CREDENTIALS if found.config.server else None)

        with super().connected(), patch("etcd_operator.cluster.observe.observe_tls", with_credentials):
            yield

    def flags(self, process: Process) -> dict[str, str]:
        """Return the flags that a member was started with."""
        container = self.kubernetes.pods[process.pod].container
        return dict(argument.removeprefix("--").partition("=")[::2] for argument in container["args"])

    def listens(self, process: Process, port: str) -> set[str]:
        """Return the schemes that a member serves on its client or peer port."""
        return {url.partition(":")[0] for url in self.flags(process)[f"listen-{port}-urls"].split(",")}

    def urls(self, member: int, url: str) -> tuple[str, ...]:
        """Return the peer URLs of the member with this http URL."""
        return tuple(scheme + url.removeprefix("http") for scheme in self.schemes.get(member, ("http",)))

    def work(self) -> None:
        super().work()
        voting = {peer.id for peer in self.checker.config().values() if not peer.learner}
        running = [p for p in self.etcd.ensemble if p.member in voting]
        for one in running:
            if not self.was_denied and "http" not in self.listens(one, "client"):
                raise InvariantViolation(f"{one.pod} refuses plaintext clients")
            if other := next((p for p in running if p is not one and not self._can_dial(one, p)), None):
                raise InvariantViolation(f"{one.pod} cannot dial {other.pod}")

    def _can_dial(self, one: Process, other: Process) -> bool:
        usable = self.listens(other, "peer") & set(self.schemes.get(other.member, ("http",)))
        return "http" in usable or bool(usable and "peer-cert-file" in self.flags(one))

    def _linked(self, one: Process, other: Process) -> bool:
        return super()._linked(one, other) and self._can_dial(one, other) and self._can_dial(other, one)

    def _start_if_urls_match(self, pod: str, uid: str, url: str, data: Any, env: Mapping[str, str], *rest: Any) -> Any:
        listed = env.get(INITIAL_CLUSTER, "")
        if data is None and env.get(INITIAL_STATE) != "new" and f"{pod}=" in listed:
            actual = {url for peer in self.checker.config().values() for url in self.urls(peer.id, peer.url)}
            if actual != {entry.partition("=")[2] for entry in listed.split(",")}:
                return "error validating peerURLs: unmatched member while checking PeerURLs"
        return self._start_member(pod, uid, url, data, {**env, INITIAL_CLUSTER: _as_http(listed)}, *rest)


class TlsSession(FakeSession):
    """Adds the schemes of the peer URLs to the member list."""

    world: TlsWorld

    async def members(self) -> Any:
        return self._with_schemes(await super().members())

    async def local_members(self) -> Any:
        return self._with_schemes(await super().local_members())

    def _with_schemes(self, listed: Iterable[MemberListEntry]) -> tuple[MemberListEntry, ...]:
        return tuple(msgspec.structs.replace(m, peer_urls=self.world.urls(m.id, m.peer_urls[0])) for m in listed)

    async def add_learner(self, url: str) -> int:
        before = set(self._etcd.leader(self._process).data.latest)
        try:
            return await super().add_learner(_as_http(url))
        finally:  # the call may fail after it took effect
            added = {member for p in self._etcd.ensemble for member in p.data.latest} - before
            self.world.schemes |= dict.fromkeys(added - self.world.schemes.keys(), (url.partition(":")[0],))

    async def update_peer_urls(self, member_id: int, urls: Iterable[str]) -> None:
        self._etcd.leader(self._process)
        schemes = tuple(url.partition(":")[0] for url in urls)
        self._change(f"MemberUpdate {member_id:x} {schemes}", lambda: self.world.schemes.update({member_id: schemes}))


class TlsNetwork(Network):
    """A member responds only in a protocol that it listens for."""

    def __init__(self, world: TlsWorld) -> None:
        super().__init__(world.api, world.kubernetes, world.etcd, world.checker, world.gate)
        self._world = world

    def _responds(self, address: str, credentials: Credentials | None) -> bool:
        process = self.process(address)
        serves = process is not None and process.serves
        return serves and ("https" if credentials else "http") in self._world.listens(process, "client")

    async def fetch_statuses(
        self, addresses: Iterable[str], port: int = 0, credentials: Credentials | None = None
    ) -> dict[str, MemberStatus]:
        return await super().fetch_statuses(a for a in addresses if self._responds(a, credentials))

    @asynccontextmanager
    async def session(
        self, address: str, port: int = 0, credentials: Credentials | None = None
    ) -> AsyncIterator[TlsSession]:
        if not self._responds(address, credentials):
            raise EtcdError(f"{address}: UNAVAILABLE")
        world = self._world
        session = TlsSession(world.etcd, world.checker, world.gate, self.process(address), address)
        session.world = world
        yield session


def _as_http(text: str) -> str:
    return text.replace("https://", "http://")


def request_tls(world: TlsWorld) -> None:
    """Ask for TLS with plaintext clients allowed or denied, or for only one half of it at first."""
    if not world.formed:
        return
    tls = {**SECRETS, "plaintextClients": world.rng.choice(("Allow", "Allow", "Deny"))}
    if world.spec["tls"]["mode"] == "Off" and (half := world.rng.choice(("", "", "peerSecret", "serverSecret"))):
        tls = {name: value for name, value in tls.items() if name != half} | {"plaintextClients": "Allow"}
    world.was_denied |= tls["plaintextClients"] == "Deny"
    world.trace.log("** spec.tls: {}", tls)
    world.edit_spec(tls=tls)


def divergence(world: TlsWorld) -> str:
    """Return how the cluster differs from its spec, including its TLS settings."""
    if (wrong := ETCD.divergence(world)) or world.checker.leader() is None:
        return wrong
    if world.ephemeral and world.spec["size"] == 1:
        return ""  # the only copy of the data would not survive a restart
    tls = world.spec["tls"]
    peer = {"https" if "peerSecret" in tls else "http"}
    client = {"https"} if "serverSecret" in tls else set()
    client |= set() if tls.get("plaintextClients") == "Deny" else {"http"}
    for process in world.etcd.ensemble:
        urls = set(world.schemes.get(process.member, ("http",)))
        found = (urls, world.listens(process, "peer"), world.listens(process, "client"))
        if found != (peer, peer, client):
            return f"the peer URLs, peer port and client port of {process.pod} use {found}"
    marked = {TLS_ANNOTATION in pvc.metadata.annotations for pvc in world.api.of(PVC).values()}
    return "" if marked <= {"peerSecret" in tls} else "the PVCs do not record the peer scheme"


ETCD_TLS = replace(
    ETCD, name="etcd-tls", world=TlsWorld, divergence=divergence, faults={**ETCD.faults, request_tls: 14}
)
