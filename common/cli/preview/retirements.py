"""What a new or changed retirement does to the backups. Pure."""

import math
from collections.abc import Iterable

from msgspec.structs import replace

from common.cli.api import Object
from common.cli.preview import files
from common.cli.preview.result import Preview
from common.control.annotations.values import parse_retirement
from common.engine.forecast.result import DataLoss
from common.keys import user_keys
from common.resources.decode import decode
from common.resources.kind import Kind
from common.workload.retirement import Retirement


def with_retirements(previews: Iterable[Preview]) -> list[Preview]:
    """Add a loss for each period that is new or shorter, and a note for each new retirement without one."""
    return list(map(_with_retirements, previews))


def _with_retirements(preview: Preview) -> Preview:
    outcome = preview.outcome
    if outcome is None or outcome.document is None or preview.action not in ("create", "update"):
        return preview
    kind = files.kind_of(outcome.document)
    if kind is None:
        return preview
    earlier = _declared(kind, outcome.before)
    losses = list(preview.forecast.data_loss)
    notes = list(preview.forecast.messages)
    for (subject, time), retirement in _declared(kind, outcome.after).items():
        previous = earlier.get((subject, time))
        start = f"It retires {subject} as of {time}"
        if _period_seconds(retirement) < _period_seconds(previous):
            why = f"{start}, so its backups are deleted {retirement.expire_after} after it is gone"
            losses.append(DataLoss(preview.kind, preview.name, why))
        elif previous is None:
            notes.append(f"{start}. Its backups stay, but no new cluster recovers them.")
    return replace(preview, forecast=replace(preview.forecast, data_loss=tuple(losses), messages=tuple(notes)))


def _declared(kind: Kind, stored: Object | None) -> dict[tuple[str, str], Retirement]:
    """Return the retirements of an object, by what they retire and by their time."""
    if stored is None:
        return {}
    resource = decode(kind, stored)
    if kind.is_class:
        entries = () if resource.spec is None else resource.spec.retired
        return {(_subject(one.namespace, one.name), one.utc_time): one for one in entries}
    meta = resource.metadata
    text = meta.annotations.get(user_keys.RETIRED) if kind.is_cluster else None
    retirement = None if text is None else parse_retirement(text)
    if not isinstance(retirement, Retirement) or retirement.utc_time < meta.creation_timestamp:
        return {}
    return {(_subject(meta.namespace, meta.name), retirement.utc_time): retirement}


def _subject(namespace: str, name: str | None) -> str:
    return f"namespace {namespace}" if name is None else f"cluster {namespace}/{name}"


def _period_seconds(retirement: Retirement | None) -> float:
    return math.inf if retirement is None or retirement.expiry_seconds is None else retirement.expiry_seconds
