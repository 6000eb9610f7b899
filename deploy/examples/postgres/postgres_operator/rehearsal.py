"""What the copy of a rehearsal does without, and how its data is compared."""

from common.sdk import Connection, Rehearsals
from postgres_operator.client import query

MAX_ROWS = 100_000
ROWS_QUERY = f"""
    SELECT count(*), coalesce(sum((xpath('//count/text()', result))[1]::text::bigint), 0)
    FROM (SELECT query_to_xml(format('SELECT count(*) FROM (SELECT FROM ONLY %s LIMIT {MAX_ROWS})', oid::regclass),
                              false, false, '') AS result
          FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p'
          AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema'))
"""


async def fingerprint(member: Connection) -> str:
    """Count the tables and rows of each database."""
    (databases,) = await query(member, "SELECT array_agg(datname::text) FROM pg_database WHERE datallowconn")
    counts = {name: await query(member, ROWS_QUERY, name) for name in sorted(databases)}
    return "; ".join(f"{name}: tables={tables} rows={rows}" for name, (tables, rows) in counts.items())


REHEARSALS = Rehearsals(
    dropped_fields=("primary", "readService"),
    fingerprint=fingerprint,
    unchecked=(
        "WAL archiving and subscriptions are turned off",
        f"Rows are counted up to {MAX_ROWS} per table, and their values are not compared",
    ),
)
