"""The messages that ask a user to settle a conflict in a lineage. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.features.backups.lineage.decision import Source
from common.features.backups.lineage.model import Branch
from common.features.backups.lineage.request import Request
from common.keys import user_keys
from common.text import format_names

IGNORE_PROMOTION = user_keys.IGNORE_PROMOTION
SUPERSEDED = "Superseded"


def describe_source(source: Source, url: str = "") -> str:
    """Name the backups of one cluster."""
    newest = source.newest
    details = [newest.owner[:100], url, f"up to {newest.time}"]
    if source.tested:
        details.append("the original, if the later branch was a test in another Kubernetes cluster")
    return f"branch {source.choice} ({', '.join(filter(None, details))})"


def how_to_choose(choice: str, setting: str, request: Request) -> str:
    """Return the instruction that puts a field such as `branch: ID` into the cluster's request."""
    if request.is_one_time:
        return f"set {choice} in {setting}"
    return f"set {setting} to {{optional: true, {choice}}}"


def diverged(options: Sequence[str], setting: str, request: Request) -> str:
    """Ask the user to choose among described branches."""
    return (
        f"The backups have no single newest state: {format_names(options, 3)}. "
        f"To choose the data, {how_to_choose('branch: ID', setting, request)} with the ID of a branch."
    )


def superseded_backup(promotion: Branch, request: Request) -> str:
    """Explain why a lost cluster is not recovered."""
    time = promotion.ancestry.time
    return (
        f"Standby {str(promotion.owner)[:100]} was promoted at {time}, and this cluster's backups lack its writes. "
        "Make this cluster a standby of that one. To restore the backups anyway, so that both can take writes, "
        + how_to_choose(f'ignorePromotion: "{time}"', "spec.restoreFrom", request)
    )
