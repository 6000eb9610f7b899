"""Reads the state of a server, and executes the calls that the rules return."""

from collections.abc import Mapping
from typing import Any

from psycopg import AsyncConnection
from psycopg.conninfo import make_conninfo

from common.sdk import Call, Conflict, Connection, limited_connection
from postgres_operator.api import Facts
from postgres_operator.health import promotion_blocker
from postgres_operator.rules import Disconnect, Promote

FACTS_QUERY = """
    SELECT pg_is_in_recovery(),
           CASE WHEN pg_is_in_recovery() THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                ELSE pg_current_wal_lsn() END - '0/0',
           coalesce(pg_last_wal_replay_lsn() - '0/0', 0),
           CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END,
           array(SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'),
           array(SELECT application_name FROM pg_stat_replication
                 WHERE replay_lsn < flush_lsn AND replay_lag > '1 minute'),
           (SELECT sum(pg_database_size(oid)) FROM pg_database) + (SELECT sum(size) FROM pg_ls_waldir())
"""
DISCONNECT_QUERY = """
    SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
    WHERE pg_is_in_recovery() AND pid <> pg_backend_pid() AND backend_type IN ('client backend', 'walsender')
"""


def conninfo(to: Connection) -> str:
    """Return a connection string that verifies the server and logs in as the superuser."""
    return make_conninfo(
        host=to.server_name,
        hostaddr=to.address if to.member else None,
        port=to.port,
        user="postgres",
        connect_timeout=5,
        # Otherwise a backup waits two hours for a pod that has vanished, and holds up other operations.
        keepalives_idle=10,
        keepalives_interval=5,
        keepalives_count=3,
        sslmode="verify-full",
        sslrootcert=str(to.tls / "ca.crt"),
        sslcert=str(to.tls / "tls.crt"),
        sslkey=str(to.tls / "tls.key"),
    )


async def query(to: Connection, statement: str, database: str = "postgres") -> tuple[Any, ...]:
    """Return the first row. A pod's address can pass to another member, so the server's name is checked first."""
    async with (
        limited_connection(to.address, to.port) as (address, port),  # libpq reads a result of any size
        await AsyncConnection.connect(
            conninfo(to), hostaddr=address, port=port, dbname=database, autocommit=True
        ) as session,
    ):
        if await (await session.execute("SHOW cluster_name")).fetchone() != (to.member,):
            raise ConnectionError(f"{to.address} is no longer the address of {to.member}")
        return await (await session.execute(statement)).fetchone() or ()


async def probe(to: Connection) -> Facts:
    """Ask a server for its role and position."""
    in_recovery, position, replayed, paused, replicas, lagging, used = await query(to, FACTS_QUERY)
    return Facts(
        in_recovery=in_recovery,
        position=int(position),
        replayed=int(replayed),
        replay_paused=paused,
        replicas=frozenset(replicas),
        lagging=frozenset(lagging),
        used_bytes=int(used),
    )


async def act(call: Call, members: Mapping[str, Connection]) -> None:
    """Execute a call. A promotion cannot be undone, so its precondition is read again."""
    match call:
        case Promote(member=name, after=others):
            facts = {other: await probe(members[other]) if other in members else None for other in (*others, name)}
            if blocker := promotion_blocker(name, facts):
                raise Conflict(409, "Changed", blocker)
            await query(members[name], "SELECT pg_promote() WHERE pg_is_in_recovery()")
        case Disconnect(member=name) if name in members:
            await query(members[name], DISCONNECT_QUERY)
