"""Ranges of keys, and the text that stands for a key in flags, resources and output."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

from msgspec import Struct

_ESCAPE = re.compile(rb"\\x([0-9a-fA-F]{2})")
_LOOKS_LIKE_ESCAPE = re.compile(r"\\(?=x[0-9a-fA-F]{2})")


def to_text(data: bytes) -> str:
    r"""Return one printable line from which `from_text` gets the same bytes. Other bytes are written like `\xff`."""
    text = _LOOKS_LIKE_ESCAPE.sub(r"\\x5c", data.decode(errors="surrogateescape"))
    if not text.isprintable():
        text = "".join(character if character.isprintable() else _escaped(character) for character in text)
    return text.removesuffix(" ") + r"\x20" if text.endswith(" ") else text


def _escaped(character: str) -> str:
    return "".join(f"\\x{byte:02x}" for byte in character.encode(errors="surrogateescape"))


def from_text(text: str) -> bytes:
    """Return the bytes that a text stands for. A backslash that starts no escape is itself."""
    return _ESCAPE.sub(lambda found: bytes([int(found[1], 16)]), text.encode(errors="surrogateescape"))


def common_prefix(keys: Collection[bytes]) -> bytes:
    """Return what all of the keys start with."""
    first, last = min(keys), max(keys)
    return first[: next((at for at, byte in enumerate(first) if byte != last[at]), len(first))]


class KeyRange(Struct, frozen=True, array_like=True):
    """The keys from `start` up to, but not including, `end`."""

    start: bytes
    end: bytes | None
    """None if no key is too high."""


class KeySelection(Struct, frozen=True):
    """The keys with any of the prefixes, and the named ones."""

    prefixes: tuple[bytes, ...] = ()
    names: tuple[bytes, ...] = ()

    @classmethod
    def parse(cls, prefixes: Iterable[str], names: Iterable[str]) -> KeySelection:
        """Return the selection of these texts, or every key if there are none."""
        selection = cls(tuple(map(from_text, prefixes)), tuple(map(from_text, names)))
        return selection if selection.prefixes or selection.names else cls((b"",))

    def __contains__(self, key: bytes) -> bool:
        return bool(key) and (key.startswith(self.prefixes) or key in self.names)

    def under(self, prefix: bytes) -> KeySelection:
        """Return the selection of the same keys with a prefix before each."""
        return KeySelection(tuple(prefix + own for own in self.prefixes), tuple(prefix + name for name in self.names))

    def ranges(self) -> list[KeyRange]:
        """Return ranges that do not overlap, in order."""
        prefixes = {own for own in self.prefixes if not any(own != o and own.startswith(o) for o in self.prefixes)}
        names = {name for name in self.names if not name.startswith(self.prefixes)}
        ranges = [KeyRange(prefix, _prefix_end(prefix)) for prefix in prefixes]
        ranges += (KeyRange(name, name + b"\0") for name in names)
        return sorted(ranges, key=lambda keys: keys.start)


def _prefix_end(prefix: bytes) -> bytes | None:
    stem = prefix.rstrip(b"\xff")
    return stem[:-1] + bytes([stem[-1] + 1]) if stem else None
