"""The error for a response that exceeds a limit."""

from __future__ import annotations

RESPONSE_TOO_LARGE = "ResponseTooLarge"


class ResponseTooLarge(RuntimeError):
    """A pod sent more than the operator reads. This is no ConnectionError, because the pod must not count as down."""

    @classmethod
    def over(cls, source: str, max_bytes: int) -> ResponseTooLarge:
        """Return the error for a single response."""
        return cls(f"The response from {source} exceeds the limit of {max_bytes / (1 << 20):g} MiB")
