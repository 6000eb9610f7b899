"""The records of retirements, and how a declaration changes them. Pure.

A record names what existed at its time, so it can stay in the storage and in Git while the name has a new owner.
"""

import math
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from msgspec.structs import replace

from common.storage.failure import STORAGE_ERROR, Failure
from common.text import epoch
from common.workload.manifests import decode_or_none, json_digest
from common.workload.retirement import Retirement

RETIREMENTS_FOLDER = ".retired/"
RECORD_SUFFIX = ".retirement"


class RetirementRecord(Retirement, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """One declaration. The names of the fields are stored."""

    declared_by: str = ""
    """A class with its kind. It is empty for the annotation of a cluster."""
    uids: tuple[str, ...] = ()
    """The resources that it is known to name, even once their backups from before its time are deleted."""
    withdrawn: bool = False
    gone_since: str = ""
    """When an operator first found that nothing which it names exists."""
    expired: bool = False

    @property
    def file_name(self) -> str:
        """Each declaration has an object of its own, so that two never overwrite each other."""
        return f"{compact_time(self.time)}-{json_digest(self.declared_by)[:8]}{RECORD_SUFFIX}"

    def names(self, uid: str, created: str) -> bool:
        """Whether it names a resource that has its name."""
        return uid in self.uids or created <= self.time

    @property
    def expires_at(self) -> float | None:
        """When its backups expire, in seconds since the epoch."""
        period = self.expiry_seconds
        return epoch(self.gone_since) + period if self.gone_since and period is not None else None


def decode_record(key: str, body: bytes) -> RetirementRecord:
    """Return a stored record. Raises Failure for a damaged one, without which a new cluster might get retired data."""
    if (record := decode_or_none(body, RetirementRecord)) is None:
        raise Failure(STORAGE_ERROR, f"{key} is not a valid record of a retirement; correct or delete it")
    return record


def compact_time(time: str) -> str:
    """Return a time in UTC for a key, such as 20260131T120000Z."""
    return time.replace("-", "").replace(":", "")


def changed_records(
    stored: Sequence[RetirementRecord],
    declared: Iterable[Retirement],
    declared_by: str,
    uid: str = "",
    created: str = "",
) -> Iterator[RetirementRecord]:
    """Yield the records to write. `uid` and `created` describe the resource that has the name now, if one does.

    Only the resource that a record names can take it back. Otherwise its successor would get the retired data.
    """
    own = {record.time: record for record in stored if record.declared_by == declared_by}
    for retirement in {one.utc_time: one for one in declared}.values():
        time = retirement.utc_time
        before = own.pop(time, None)
        record = before or RetirementRecord(time=time, declared_by=declared_by)
        uids = {*record.uids, uid} if uid and created <= time else record.uids
        record = replace(record, expire_after=retirement.expire_after, uids=tuple(sorted(uids)), withdrawn=False)
        if record != before:
            yield record
    yield from (replace(one, withdrawn=True) for one in own.values() if uid in one.uids and not one.withdrawn)


def in_effect(stored: Iterable[RetirementRecord]) -> list[RetirementRecord]:
    """Return one record for each time, the earliest first."""
    active = sorted((record for record in stored if not record.withdrawn), key=lambda record: record.time)
    return [_merged(list(records)) for _, records in groupby(active, key=lambda record: record.time)]


def _merged(records: Sequence[RetirementRecord]) -> RetirementRecord:
    """A class can correct the period of a deleted cluster. Among classes, the longest period applies."""

    def rank(record: RetirementRecord) -> tuple[bool, float]:
        return bool(record.declared_by), math.inf if record.expiry_seconds is None else record.expiry_seconds

    return replace(
        max(records, key=rank),
        uids=tuple(sorted({uid for record in records for uid in record.uids})),
        gone_since=max(record.gone_since for record in records),
        expired=any(record.expired for record in records),
    )
