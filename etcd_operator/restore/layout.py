"""The directory names on a member's volume that both the operator and its Jobs use; see `jobs.volume`."""

STAGED_PREFIX = "staged"


def scratch_name(id_: str, *, staged: bool) -> str:
    """Return the directory in which the data of a restore is prepared."""
    return f"{STAGED_PREFIX if staged else 'restore'}-{id_}"
