"""Queries a cluster that the operator does not run, through its endpoints and the URLs that its members advertise."""

from __future__ import annotations

import asyncio
import socket
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from ipaddress import ip_address
from urllib.parse import urlsplit

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import format_names
from common.sdk.certificates import describe_handshake_errors
from common.sdk.resources import is_ip_address
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.auth.login import PasswordCredentials
from etcd_operator.client.cluster import EtcdError, fetch_statuses, session
from etcd_operator.client.login import token_of
from etcd_operator.client.responses import MemberListEntry, MemberStatus
from etcd_operator.live_import.observation import SourceAddress
from etcd_operator.membership.observation import Alarm
from etcd_operator.tls.observation import Credentials

DNS_TIMEOUT_SECONDS = 12.0
"""Allows for the resolver's retries, which are 5 s apart."""
MAX_ADDRESSES_PER_NAME = 9
DENIED = (
    "The source has authentication enabled and does not accept the operator as root. Set "
    "spec.auth.rootPasswordSecret to a Secret with its root password"
)


class Answer(Struct, frozen=True):
    """A member's status, and where it was read."""

    address: SourceAddress
    status: MemberStatus


class SourceReport(Struct, frozen=True, kw_only=True):
    """The member list that the endpoints give, or why they give none."""

    cluster_id: int = 0
    revision: int = 0
    listed: tuple[MemberListEntry, ...] = ()
    alarms: tuple[Alarm, ...] = ()
    tokens: str = ""
    problem: str = ""


class SourceClient:
    """Connects to the source as a pod in `namespace` would."""

    def __init__(self, endpoints: Sequence[str], namespace: str, credentials: Credentials | None) -> None:
        self._endpoints = endpoints
        self._namespace = namespace
        self._credentials = credentials
        self._answers: list[tuple[str, Answer]] | None = None

    async def query(self, *, check_auth: bool, peer_urls: Sequence[str] = (), cluster_id: int = 0) -> SourceReport:
        """Read the member list. `check_auth` also verifies the password, which costs a login.

        Users point the source's Service at the new pods to move their clients, so the hosts of the known `peer_urls`
        are asked if the endpoints lead to no voter.
        """
        answers = await self._endpoint_answers()
        problem = _endpoint_problem(self._endpoints, answers)
        led = [] if problem else [a for _, a in answers if _has_list(a)]
        if not led:
            hosts = self._member_hosts((), peer_urls[-MAX_ADDRESSES_PER_NAME:])
            found = await asyncio.gather(*(self._ask(*host, advertised=True) for host in hosts))
            led = [a for each in found for a in each if _has_list(a) and a.status.cluster_id == cluster_id]
        problem = problem or "The source has no quorum. Restore it before the import can continue"
        for answer in sorted(led, key=lambda a: a.status.member_id != a.status.leader_id)[:2]:
            try:
                return await _read_cluster(answer, check_auth=check_auth)
            except EtcdError as error:
                problem = f"Cannot read the source's member list: {str(error)[:200]}"
        return SourceReport(problem=problem)

    async def find(self, members: Sequence[MemberListEntry], cluster_id: int) -> dict[int, Answer]:
        """Return the answers of these members, by ID.

        A URL that several members advertise, like an endpoint, may lead to another member on the next connection.
        """
        advertised = Counter(url for member in members for url in member.client_urls)

        async def search(member: MemberListEntry) -> Answer | None:
            own = [url for url in member.client_urls if advertised[url] == 1]
            for host, port, server_name in self._member_hosts(own, member.peer_urls):
                answers = await self._ask(host, port, server_name, advertised=True)
                if found := [answer for answer in answers if _is_member(answer, member, cluster_id)]:
                    return found[0]
            return None

        started = [member for member in members if member.started]
        found = dict(zip((m.id for m in started), await asyncio.gather(*map(search, started)), strict=True))
        for member in started:
            if found[member.id] is None:
                answers = await self._endpoint_answers()
                found[member.id] = next((a for _, a in answers if _is_member(a, member, cluster_id)), None)
        return {id_: answer for id_, answer in found.items() if answer is not None}

    async def _endpoint_answers(self) -> list[tuple[str, Answer]]:
        if self._answers is None:
            targets = map(_host_and_port, self._endpoints)
            found = await asyncio.gather(*(self._ask(host, port, host, advertised=False) for host, port in targets))
            self._answers = [(url, a) for url, answers in zip(self._endpoints, found, strict=True) for a in answers]
        return self._answers

    def _member_hosts(self, client_urls: Sequence[str], peer_urls: Sequence[str]) -> list[tuple[str, int, str]]:
        """Return hosts, ports and TLS names: those advertised, then the peer hosts in place of the first endpoint."""
        scheme = self._endpoints[0].partition(":")[0]
        name, default_port = _host_and_port(self._endpoints[0])
        same_scheme = [url for url in client_urls if url.startswith(f"{scheme}:")]  # never send a password in the clear
        hosts = [(host, port, host) for host, port in map(_host_and_port, same_scheme)]
        for host, _ in map(_host_and_port, peer_urls):
            hosts += [(host, port, name if scheme == "https" else host) for port in (default_port, CLIENT_PORT)]
        return list(dict.fromkeys(hosts))

    async def _ask(self, host: str, port: int, server_name: str, *, advertised: bool) -> list[Answer]:
        """Return the answers of the members behind a name."""
        credentials = self._credentials
        if credentials is not None and credentials.ca_bundle:
            credentials = replace(credentials, server_name=server_name)
        addresses: list[str] = []
        for name in search_names(host, self._namespace):
            addresses = addresses or await resolve(name)
        addresses = [a for a in addresses if may_dial(a, advertised=advertised)][:MAX_ADDRESSES_PER_NAME]
        statuses = await fetch_statuses(addresses, port, credentials) if addresses else {}
        return [Answer(SourceAddress(address, port, credentials), status) for address, status in statuses.items()]


def search_names(host: str, namespace: str) -> list[str]:
    """Return what a host means in a namespace. A short name would otherwise be looked up in the operator's own."""
    labels = 0 if is_ip_address(host) or host == "localhost" else len(host.split("."))
    return [*([f"{host}.{namespace}.svc"] if labels in (1, 2) else []), *([host] if labels != 1 else [])]


def may_dial(address: str, *, advertised: bool) -> bool:
    """Whether an address can lead to the source. A member's loopback address is not the operator's."""
    ip = ip_address(address)
    ip = getattr(ip, "ipv4_mapped", None) or ip
    return not (ip.is_link_local or ip.is_unspecified or (advertised and ip.is_loopback))


async def resolve(name: str) -> list[str]:
    """Return the addresses of a name. gRPC would count a slow lookup against the short timeout of the request."""
    try:
        async with asyncio.timeout(DNS_TIMEOUT_SECONDS):
            found = await asyncio.get_running_loop().getaddrinfo(name, None, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        return []
    return list(dict.fromkeys(str(entry[4][0]) for entry in found))


def _host_and_port(url: str) -> tuple[str, int]:
    with suppress(ValueError):
        parts = urlsplit(url)
        return parts.hostname or "", parts.port or 0
    return "", 0


def _has_list(answer: Answer) -> bool:
    return bool(answer.status.leader_id) and not answer.status.learner


def _is_member(answer: Answer, member: MemberListEntry, cluster_id: int) -> bool:
    return (answer.status.cluster_id, answer.status.member_id) == (cluster_id, member.id)


def _endpoint_problem(endpoints: Sequence[str], answers: Sequence[tuple[str, Answer]]) -> str:
    clusters = {answer.status.cluster_id: url for url, answer in answers if answer.status.member_id}
    if len(clusters) > 1:
        urls = format_names(list(dict.fromkeys(clusters.values())))
        return f"spec.importFrom.endpoints: different clusters answer at {urls}; list the endpoints of one cluster"
    if clusters:
        return ""
    if any(answer.status.denied for _, answer in answers):
        return DENIED
    if failed := {url: a.status.handshake_error for url, a in answers if a.status.handshake_error is not None}:
        return (
            f"{describe_handshake_errors(failed)}. Check spec.importFrom.clientSecret. A source with --auto-tls cannot "
            "be verified; restore a snapshot of it instead"
        )
    return (
        f"No response from {format_names(endpoints)}. Check that the source has a quorum, that "
        "spec.importFrom.endpoints has the right scheme, name and port, and that no NetworkPolicy blocks the operator"
    )


async def _read_cluster(answer: Answer, *, check_auth: bool) -> SourceReport:
    address = answer.address
    status = answer.status
    async with session(address.host, address.port, address.credentials) as member:
        tokens = ""
        if check_auth and await member.auth_enabled():
            if not isinstance(address.credentials, PasswordCredentials) or not await member.log_in():
                return SourceReport(problem=DENIED)
            tokens = token_of(address.credentials).kind
        return SourceReport(
            cluster_id=status.cluster_id,
            revision=status.revision,
            listed=await member.members(),
            alarms=await member.alarms() if status.errors else (),
            tokens=tokens,
        )
