"""Timestamps, lists of names and IP addresses as text. Pure."""

from collections.abc import Sequence
from datetime import UTC, datetime
from ipaddress import ip_address


def timestamp(seconds: float) -> str:
    """Format a time as the API server does: RFC 3339 in UTC, with whole seconds."""
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def epoch(time: str | None) -> float:
    """Parse a timestamp into seconds since the epoch, or return 0 if it is empty."""
    return datetime.fromisoformat(time).timestamp() if time else 0.0


def format_names(names: Sequence[str], most: int = 5) -> str:
    """Return the first few names in their order, and the number of the others."""
    shown = ", ".join(names[:most])
    return shown if len(names) <= most else f"{shown} and {len(names) - most} more"


def is_ip_address(name: str) -> bool:
    """Whether the name is an IP address, as opposed to a DNS name."""
    try:
        ip_address(name)
    except ValueError:
        return False
    return True
