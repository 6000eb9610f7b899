"""Queries a cluster that the operator does not run, through its endpoints and the URLs that its members advertise."""

from __future__ import annotations

import asyncio
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from urllib.parse import urlsplit

from msgspec import Struct
from msgspec.structs import replace

from common.certificates.handshake_error import describe_handshake_errors
from common.certificates.spec import is_ip_address
from common.control.outcome import format_names
from etcd_operator.client.cluster import EtcdError, MemberListEntry, MemberStatus, fetch_statuses, session
from etcd_operator.client.login import token_of
from etcd_operator.observation.live_import import SourceAddress
from etcd_operator.observation.login import PasswordCredentials
from etcd_operator.observation.members import Alarm
from etcd_operator.observation.tls import Credentials

_LOCAL_HOST = re.compile(r"localhost|0\.0\.0\.0|127\.[0-9.]+|169\.254\.[0-9.]+|::1?|fe80:.*")
"""Hosts that mean something else in the operator's pod than in the member's."""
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
        self._answers: dict[str, Answer] | None = None

    async def query(self, *, check_auth: bool) -> SourceReport:
        """Read the member list through the endpoints. `check_auth` also verifies the password, which costs a login."""
        answers = await self._endpoint_answers()
        if problem := _endpoint_problem(self._endpoints, answers):
            return SourceReport(problem=problem)
        led = [a for a in answers.values() if a.status.leader_id and not a.status.learner]
        problem = "The source has no quorum. Restore it before the import can continue"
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
            for address in dict.fromkeys(self._member_addresses(own, member.peer_urls)):
                answer = await _ask(address)
                if answer is not None and _is_member(answer, member, cluster_id):
                    return answer
            return None

        started = [member for member in members if member.started]
        found = dict(zip((m.id for m in started), await asyncio.gather(*map(search, started)), strict=True))
        for member in started:
            if found[member.id] is None:
                answers = (await self._endpoint_answers()).values()
                found[member.id] = next((a for a in answers if _is_member(a, member, cluster_id)), None)
        return {id_: answer for id_, answer in found.items() if answer is not None}

    async def _endpoint_answers(self) -> dict[str, Answer]:
        async def first(url: str) -> Answer | None:
            for address in self._addresses(*_host_and_port(url)):
                if (answer := await _ask(address)) is not None:
                    return answer
            return None

        if self._answers is None:
            found = zip(self._endpoints, await asyncio.gather(*map(first, self._endpoints)), strict=True)
            self._answers = {url: answer for url, answer in found if answer is not None}
        return self._answers

    def _member_addresses(self, client_urls: Sequence[str], peer_urls: Sequence[str]) -> Iterator[SourceAddress]:
        """Yield the advertised addresses, and then the peer hosts with the first endpoint's port and TLS name."""
        scheme = self._endpoints[0].partition(":")[0]
        name, default_port = _host_and_port(self._endpoints[0])
        same_scheme = [url for url in client_urls if url.startswith(f"{scheme}:")]  # never send a password in the clear
        candidates = [(*_host_and_port(url), "") for url in same_scheme]
        candidates += [(_host_and_port(url)[0], default_port, name) for url in peer_urls]
        for host, port, server_name in candidates:
            if host and not _LOCAL_HOST.fullmatch(host):
                yield from self._addresses(host, port, server_name)

    def _addresses(self, host: str, port: int, server_name: str = "") -> Iterator[SourceAddress]:
        """Complete a short name, which would otherwise be searched for in the operator's own namespace."""
        credentials = self._credentials
        if credentials is not None and credentials.authorities:
            credentials = replace(credentials, server_name=server_name or host)
        labels = 0 if is_ip_address(host) or host == "localhost" else len(host.split("."))
        if labels in (1, 2):
            yield SourceAddress(f"{host}.{self._namespace}.svc", port, credentials)
        if labels != 1:
            yield SourceAddress(host, port, credentials)


def _host_and_port(url: str) -> tuple[str, int]:
    with suppress(ValueError):
        parts = urlsplit(url)
        return parts.hostname or "", parts.port or 0
    return "", 0


def _is_member(answer: Answer, member: MemberListEntry, cluster_id: int) -> bool:
    return (answer.status.cluster_id, answer.status.member_id) == (cluster_id, member.id)


async def _ask(address: SourceAddress) -> Answer | None:
    status = (await fetch_statuses([address.host], address.port, address.credentials)).get(address.host)
    return None if status is None else Answer(address, status)


def _endpoint_problem(endpoints: Sequence[str], answers: Mapping[str, Answer]) -> str:
    clusters = {answer.status.cluster_id: url for url, answer in answers.items() if answer.status.member_id}
    if len(clusters) > 1:
        urls = format_names(list(clusters.values()))
        return f"spec.importFrom.endpoints: {urls} belong to different clusters; list those of one cluster"
    if clusters:
        return ""
    if any(answer.status.denied for answer in answers.values()):
        return DENIED
    if failed := {url: a.status.handshake_error for url, a in answers.items() if a.status.handshake_error is not None}:
        return (
            f"{describe_handshake_errors(failed)}. Check spec.importFrom.clientSecret. A source with --auto-tls cannot "
            "be verified; restore a snapshot of it instead"
        )
    return (
        f"No response from {format_names(endpoints)}. Check that the source has a quorum, that "
        "spec.importFrom.endpoints has the right scheme and port, and that no NetworkPolicy blocks the operator"
    )


async def _read_cluster(answer: Answer, *, check_auth: bool) -> SourceReport:
    address, status = answer.address, answer.status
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
