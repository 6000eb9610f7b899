"""Reads and writes the records of retirements in a Job."""

import msgspec

from common.features.backups.retirement.records import (
    RECORD_SUFFIX,
    RETIREMENTS_FOLDER,
    RetirementRecord,
    decode_record,
)
from common.storage.transfer.storage import Storage


def read_retirements(storage: Storage, prefix: str) -> list[RetirementRecord]:
    """Return the records of a prefix. Raises Failure."""
    keys = (stored.key for stored in storage.scan(_folder(prefix)) if stored.key.endswith(RECORD_SUFFIX))
    return [decode_record(key, storage.read(key)) for key in keys]


def write_retirement(storage: Storage, prefix: str, record: RetirementRecord) -> None:
    """Store a record. Raises Failure."""
    storage.write(_folder(prefix) + record.file_name, msgspec.json.encode(record))


def _folder(prefix: str) -> str:
    return f"{prefix}/{RETIREMENTS_FOLDER}".lstrip("/")
