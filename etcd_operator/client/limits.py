"""Limits the gRPC responses of a member. The operator reads no keys, so the largest one is a list of users."""

from __future__ import annotations

from typing import Any

from common.sdk import ResponseTooLarge
from common.sdk.kube import reserve_memory

MAX_MESSAGE_BYTES = 1 << 20
MAX_MEMBERS = 256  # an import connects to each one
LIMIT_OPTION = ("grpc.max_receive_message_length", MAX_MESSAGE_BYTES)
_EXPANSION = 64  # two bytes can encode a whole entry of a list


def checked(response: Any, address: str) -> Any:
    """Return a message. Raises ResponseTooLarge unless there is memory for the objects that are built from it."""
    if len(getattr(response, "members", ())) > MAX_MEMBERS:
        raise ResponseTooLarge(f"The response from {address} lists more than {MAX_MEMBERS} members")
    if not isinstance(response, bool):  # the result of a login
        reserve_memory(response.ByteSize() * _EXPANSION, address)
    return response


def check_error(error: Any, address: str) -> None:
    """Raise ResponseTooLarge if gRPC has rejected a message. etcd reports NOSPACE with the same code."""
    if error.code().name == "RESOURCE_EXHAUSTED" and "message larger than max" in (error.details() or ""):
        raise ResponseTooLarge.over(address, MAX_MESSAGE_BYTES) from None
