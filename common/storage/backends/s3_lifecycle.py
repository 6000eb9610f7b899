"""Decodes the lifecycle configuration of an S3 bucket."""

from __future__ import annotations

from collections.abc import Iterator

from common.json_types import JsonMapping
from common.storage.transfer.storage import ExpiryRule


def decode_expiry_rules(configuration: JsonMapping) -> Iterator[ExpiryRule]:
    """Yield the enabled rules that delete current objects. One that requires a tag matches no backup."""
    for rule in configuration.get("Rules", ()):
        selection = rule.get("Filter", {})
        conditions = {**selection, **selection.get("And", {})}
        when = _expiry_time(rule.get("Expiration", {}))
        if rule.get("Status") != "Enabled" or not when or conditions.get("Tag") or conditions.get("Tags"):
            continue
        yield ExpiryRule(
            name=rule.get("ID", ""),
            prefix=conditions.get("Prefix") or rule.get("Prefix", ""),
            when=when,
            only_large_objects=bool(conditions.get("ObjectSizeGreaterThan")),
        )


def _expiry_time(expiration: JsonMapping) -> str:
    if days := expiration.get("Days"):
        return "after 1 day" if days == 1 else f"after {days} days"
    date = expiration.get("Date")
    return f"from {date:%Y-%m-%d} on" if date else ""
