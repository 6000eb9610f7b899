"""Accounts for the memory of responses by namespace. A limit for each response would not bound their sum."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from common.limits.errors import ResponseTooLarge

MAX_TOTAL_BYTES = 192 << 20  # of the 512 MiB in the operators' manifests
MAX_NAMESPACE_BYTES = 160 << 20
GUARANTEED_BYTES = 2 << 20
"""What a namespace may use even if the others have used up the total."""
_CONTAINER_BYTES = 184  # an empty dict with its first table, in CPython
_VALUE_BYTES = 64  # a short string and the reference to it
_PRINTABLE = bytes(range(0x20, 0x7F)) + b"\n"


@dataclass
class _Account:
    namespace: str
    used: int = 0
    closed: bool = False


_used: Counter[str] = Counter()
_current: ContextVar[_Account | None] = ContextVar("account", default=None)


@contextmanager
def memory_account(namespace: str = "") -> Iterator[None]:
    """Keep the charges of this block and its tasks until it ends. The namespace defaults to the enclosing block's."""
    outer = _current.get()
    account = _Account(namespace or (outer.namespace if outer is not None else ""))
    token = _current.set(account)
    try:
        yield
    finally:
        account.closed = True
        _used[account.namespace] -= account.used
        if not _used[account.namespace]:
            del _used[account.namespace]
        _current.reset(token)


def reserve_memory(size: int, source: str) -> None:
    """Reserve memory before it is allocated, or raise ResponseTooLarge. Without an open account, only check."""
    account = _current.get()
    if account is None or account.closed:
        with memory_account():
            reserve_memory(size, source)
        return
    needed = _used[account.namespace] + size
    if needed > MAX_NAMESPACE_BYTES:
        limit = f"{MAX_NAMESPACE_BYTES >> 20} MiB that the operator has for the responses of one namespace"
        raise ResponseTooLarge(f"The response from {source} does not fit in the {limit}")
    if needed > GUARANTEED_BYTES and _used.total() + size > MAX_TOTAL_BYTES:
        raise ResponseTooLarge(f"The response from {source} does not fit next to those of other namespaces")
    account.used += size
    _used[account.namespace] = needed


def decoded_size(body: bytes) -> int:
    """Estimate the memory for decoding JSON or lines of text, which can be thirty times their size.

    One character outside ASCII can make Python store a whole text with four bytes for each.
    """
    width = 4 if b"\\u" in body or body.translate(None, _PRINTABLE) else 1
    containers = body.count(b"{") + body.count(b"[")
    values = body.count(b",") + body.count(b":") + body.count(b"\n")
    return 2 * width * len(body) + containers * _CONTAINER_BYTES + values * _VALUE_BYTES
