"""How a restore changes the users in its data before any member serves it."""

from __future__ import annotations

from msgspec import Struct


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
