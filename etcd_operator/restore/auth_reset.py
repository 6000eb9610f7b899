"""How a restore changes the users in its data before any member serves it."""

from __future__ import annotations

from msgspec import Struct

from common.sdk.resources import PasswordSource

ROOT_PASSWORD_FILE = "/var/run/triad/root/password"  # noqa: S105 - a path


class AuthReset(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """Deletes the users in the ownership record, and clears root's password. The operator then sets the current ones.

    It is fixed when the members start to restore, because all of them must end up with the same data.
    """

    enable: bool = False
    """Whether to enable authentication if the data has it disabled."""
    keep: tuple[str, ...] = ()
    """Users that stay as they are, because the operator may be unable to recreate them."""
    unrecorded: tuple[str, ...] = ()
    """The users that the operator has created, for data that has no ownership record."""
    root_password: PasswordSource | None = None
    """Set if the operator logs in as root. The data may be that of another cluster, whose password it does not know."""
