"""The recovery objectives that a user states for a cluster. Pure."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.resources.fields import PERIOD_PATTERN, Period, doc, matching

OBJECTIVES_FIELD = "recoveryObjectives"
UNLIMITED = "unlimited"
_PERIOD = PERIOD_PATTERN.removeprefix("^").removesuffix(r"\Z")
PeriodOrUnlimited = Annotated[
    str, matching(f"{_PERIOD}|{UNLIMITED}", f"a duration such as 12h, 30d or 2w, or {UNLIMITED}"), Meta(max_length=64)
]


class RecoveryObjectives(Struct, rename="camel", frozen=True, kw_only=True):
    """What the backups must achieve. The condition ObjectivesMet and `triad report` say whether they do."""

    max_data_loss: Annotated[
        PeriodOrUnlimited | None,
        doc(
            "Longest period of writes that a loss of the cluster may cost (RPO), such as 5m or 25h. "
            "unlimited declares that the cluster needs no backup."
        ),
    ] = None
    max_restore_time: Annotated[
        Period | None, doc("Longest time that a recovery may take (RTO), going by the last drill or rehearsal.")
    ] = None
    max_proof_age: Annotated[
        Period | None, doc("Longest time since a drill or a rehearsal has restored a backup, such as 8d.")
    ] = None
