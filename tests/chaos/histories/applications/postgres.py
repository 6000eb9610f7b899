"""The PostgreSQL example in a history. A restore creates another cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from psycopg import AsyncConnection
from psycopg.errors import UndefinedTable

from deploy.install.kubeconfig import ROOT
from deploy.local.images.postgres import VERSIONS
from tests.chaos.histories.actions import Desired
from tests.chaos.histories.applications.application import NAME, RESOURCES, Application, Json
from tests.chaos.histories.timeline import Spec
from tests.chaos.writer import Writer

EXAMPLE = ROOT / "deploy/examples/postgres"
ENTRY_POINT = "[triad.applications]\npostgres = postgres_operator.application:POSTGRES\n"


class Postgres(Application):
    api_version = run_api_version = "example.triad.dev/v1"
    kind = "PostgresCluster"
    deployment = "postgres-operator"
    remedies: Mapping[str, tuple[str, ...]] = {**Application.remedies, "LeaderMustChange": ("switchover",)}
    versions = VERSIONS
    images = (*(f"postgres-{version}" for version in VERSIONS), "postgres-operator")

    def register(self) -> list[Path]:
        metadata = self.scratch / "postgres_operator-0.dist-info"
        metadata.mkdir(exist_ok=True)
        (metadata / "entry_points.txt").write_text(ENTRY_POINT)
        return [self.scratch, EXAMPLE]

    def spec(self, desired: Desired) -> Json:
        own = {"size": desired.size, "primary": desired.primary}
        return {**self.common_spec(desired), **self.member_spec(desired), **own}

    def expected(self, desired: Desired) -> Spec:
        return super().expected(desired)._replace(leader=f"{NAME}-{desired.primary}")

    def restore_spec(self, name: str, snapshot: str, desired: Desired) -> Json | None:
        if (status := self.succeeded(snapshot)) is None:
            return None
        source = {"destination": self.destination.under(NAME), "key": status["key"]}
        return {"clusterName": name, "source": source, "template": {"version": VERSIONS[-1], "resources": RESOURCES}}

    def client(self, writer: str, restore: str = "") -> Writer:
        return RowWriter(partial(self._connection_options, restore or NAME))

    def _connection_options(self, name: str) -> Json:
        options = {
            "host": f"{name}.{self.recorder.namespace}.svc",
            "hostaddr": self.recorder.address(name),
            "user": "postgres",
            "sslmode": "verify-full",
            "connect_timeout": 3,
            "tcp_user_timeout": 3000,
        }
        for option, key in (("sslrootcert", "ca.crt"), ("sslcert", "tls.crt"), ("sslkey", "tls.key")):
            path = self.scratch / f"{name}-{key}"
            path.touch(0o600)
            path.write_bytes(self.recorder.secret(f"{name}-admin-tls", key))
            options[option] = str(path)
        return options


class RowWriter(Writer):
    """Commits one row for each item, through the Service."""

    def __init__(self, options: Callable[[], Json]) -> None:
        super().__init__()
        self._options = options
        self._session: AsyncConnection | None = None

    async def open(self) -> None:
        if self._session is None:
            self._session = await AsyncConnection.connect(**self._options(), autocommit=True)

    async def write(self, number: int) -> None:
        await self.open()
        try:
            await self._session.execute("INSERT INTO items VALUES (%s)", [number])
        except UndefinedTable:
            await self._session.execute("CREATE TABLE IF NOT EXISTS items (number bigint)")
            raise  # the item is retried

    async def reconnect(self) -> None:
        await self.close()

    async def stored(self) -> set[int]:
        await self.open()
        try:
            return {number async for (number,) in await self._session.execute("SELECT number FROM items")}
        except UndefinedTable:
            return set()

    async def close(self) -> None:
        session = self._session
        self._session = None
        if session is not None:
            await session.close()
