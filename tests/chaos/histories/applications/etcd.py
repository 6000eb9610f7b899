"""etcd in a history. A restore replaces the data of the cluster itself."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping

import grpc
from aetcd import rpc

from tests.chaos.histories.actions import Desired
from tests.chaos.histories.applications.application import (
    NAME,
    PASSWORD,
    PASSWORD_SECRET,
    Application,
    Json,
    conditions_of,
)
from tests.chaos.histories.checks import CLASS_STAYS
from tests.chaos.histories.timeline import Pod, Run, Status, Volume
from tests.chaos.writer import Writer
from tests.support.clients.connection import Attempt, Dial, Session

ATTEMPT = Attempt(3.0, patient=False)


class Etcd(Application):
    kind = "EtcdCluster"
    deployment = "etcd-operator"
    versions = ("3.5.35", "3.6.16")
    images = tuple(f"etcd-{version}" for version in versions)
    restores_in_place = True
    remedies: Mapping[str, tuple[str, ...]] = {CLASS_STAYS: ("restart",)}

    def spec(self, desired: Desired) -> Json:
        spec = {**self.common_spec(desired), **self.member_spec(desired), "size": desired.size}
        spec["snapshots"][0]["continuous"] = "continuous" in self.options
        if "tls" not in self.options:
            spec["tls"] = {"mode": "Own", "plaintextClients": "Allow"} if desired.tls else {"mode": "Disabled"}
        if desired.auth:
            users = [{"name": f"user-{n}", "passwordSecret": PASSWORD_SECRET} for n in range(desired.users + 1)]
            spec["auth"] = {"users": users}
            if "tls" not in self.options:
                spec["auth"] |= {"rootPasswordSecret": PASSWORD_SECRET, "passwordLogin": True}
        if desired.defragments:
            spec["maintenance"] = {"defragmentation": {"mode": "Schedule", "schedule": "* * * * *"}}
        if desired.failovers:
            primary = self.destination.under(desired.other_site)
            spec["standby"] = {"destination": primary, "promote": not desired.standby}
        return spec

    def annotations(self, desired: Desired) -> dict[str, str]:
        return super().annotations(desired) | {"triad.dev/accept-risks": "PlaintextPassword"}

    def backup_problem(self, desired: Desired) -> str:
        if not (self.recovers and desired.continuous):
            return ""
        condition = conditions_of(self.recorder.get(self.kind, self.site)).get("ContinuousBackupHealthy", {})
        return "" if condition.get("status") == "True" else f"the continuous backup is not healthy: {condition}"

    def saved(self, resource: Json) -> Iterator[tuple[str, str]]:
        yield from super().saved(resource)
        for stream in resource.get("status", {}).get("continuousBackup", ()):
            if stream.get("lagSeconds") == 0 and stream.get("lastTime"):
                yield NAME, stream["lastTime"]

    def project(self, found: Json) -> Pod | Volume | Status | Run | None:
        """The pod of a standby runs the operator's image, and serves no client."""
        subject = super().project(found)
        is_follower = isinstance(subject, Pod) and subject.version not in self.versions
        return subject._replace(ready=False) if is_follower else subject

    def restore_spec(self, name: str, snapshot: str, desired: Desired) -> Json:
        return {"clusterName": self.site, "source": {"snapshotName": snapshot}}

    def client(self, writer: str, restore: str = "") -> Writer:
        return EtcdWriter(self._dial)

    def _dial(self) -> Dial:
        targets = (f"{self.recorder.address(f'{self.site}-client')}:2379",)
        if "tls" not in self.options:
            return Dial(targets, login=("root", PASSWORD) if "auth" in self.options else None)
        files = [self.recorder.secret(f"{self.site}-client-tls", key) for key in ("ca.crt", "tls.key", "tls.crt")]
        options = (("grpc.ssl_target_name_override", f"{self.site}-client.{self.recorder.namespace}.svc"),)
        return Dial(targets, lambda: grpc.ssl_channel_credentials(*files), options)


class EtcdWriter(Writer):
    """Writes one key for each item, through the client Service."""

    def __init__(self, dial: Callable[[], Dial]) -> None:
        super().__init__()
        self._dial = dial
        self._session: Session | None = None

    async def open(self) -> None:
        if self._session is None:
            dial = self._dial()
            self._session = Session(dial.targets[0], dial)
        await self._session.log_in()

    async def write(self, number: int) -> None:
        await self.open()
        await self._session.put(rpc.PutRequest(key=b"/items/%d" % number, value=b"%d" % number), ATTEMPT)

    async def reconnect(self) -> None:
        await self.close()

    async def stored(self) -> set[int]:
        await self.open()
        found = await self._session.range(rpc.RangeRequest(key=b"/items/", range_end=b"/items0"), ATTEMPT)
        return {int(pair.value) for pair in found.kvs}

    async def close(self) -> None:
        session = self._session
        self._session = None
        if session is not None:
            await session.close()
