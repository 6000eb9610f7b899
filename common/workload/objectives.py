"""The recovery objectives that a user states for a cluster. Pure."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.resources.fields import Period, doc

OBJECTIVES_FIELD = "recoveryObjectives"


class RecoveryObjectives(Struct, rename="camel", frozen=True, kw_only=True):
    """What the backups must achieve. The condition ObjectivesMet and `triad report` say whether they do."""

    max_data_loss: Annotated[
        Period | None, doc("Longest period of writes that a loss of the cluster may cost (RPO), such as 5m or 25h.")
    ] = None
    max_restore_time: Annotated[
        Period | None, doc("Longest time that a recovery may take (RTO), going by the last drill or rehearsal.")
    ] = None
    max_proof_age: Annotated[
        Period | None, doc("Longest time since a drill or a rehearsal has restored a backup, such as 8d.")
    ] = None
