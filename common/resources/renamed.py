"""Keeps the released names of a Struct's renamed fields working, from the `members` in common/aliases."""

from __future__ import annotations

from typing import Any

from msgspec import UNSET, Struct, StructMeta
from msgspec.structs import force_setattr

from common.compat import ALIASES


class RenamedFields(StructMeta):
    """Adds a field for each old name, whose value moves to the new one. `msgspec.structs.replace` takes no alias."""

    def __new__(cls, name: str, bases: tuple[type, ...], namespace: dict[str, Any], **options: Any) -> RenamedFields:
        """Create the class. It must have no `__post_init__`, and its renamed fields need defaults."""
        fields = namespace.get("__annotations__", {})
        aliases = ALIASES["members"]
        renamed = {
            old: new
            for old, new in aliases.get(namespace.get("__module__", ""), {}).get(name, {}).items()
            if new in fields
        }

        def move_values(self: Struct) -> None:
            for slot, new in slots:
                if (value := slot.__get__(self)) is not UNSET:
                    force_setattr(self, new, value)
                    slot.__set__(self, UNSET)

        if renamed:
            fields.update(dict.fromkeys(renamed, "object"))
            namespace.update(dict.fromkeys(renamed, UNSET), __post_init__=move_values)
        created = super().__new__(cls, name, bases, namespace, **options)
        slots = [(vars(created)[old], new) for old, new in renamed.items()]  # before compat puts its aliases there
        return created
