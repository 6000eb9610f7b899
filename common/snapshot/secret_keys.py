"""The keys of a destination's Secret. Pure."""

from __future__ import annotations

from collections.abc import Collection

from common.control.outcome import format_names

CA, CREDENTIALS_FILE, CONFIG_FILE = "ca.crt", "credentials", "config"
SETTINGS = ("aws_access_key_id", "aws_secret_access_key", "aws_session_token")
"""What the AWS SDKs call the three values."""
OWN_NAMES = ("access-key", "secret-key", "session-token")
SPELLINGS = (OWN_NAMES, tuple(name.upper() for name in SETTINGS), SETTINGS)
ALL_KEY_NAMES = frozenset(name for spelling in SPELLINGS for name in spelling)


def key_names(present: Collection[str]) -> dict[str, str]:
    """Return the Secret key of each of the SETTINGS. A credentials file takes precedence over AWS's variable names."""
    own = any(name in present for name in (*OWN_NAMES, CREDENTIALS_FILE))
    spelling = next((names for names in SPELLINGS if not own and names[0] in present), OWN_NAMES)
    return {setting: name for setting, name in zip(SETTINGS, spelling, strict=True) if name in present}


def has_key_pair(present: Collection[str]) -> bool:
    """Whether the Secret has an access key and a secret key."""
    return key_names(present).keys() >= set(SETTINGS[:2])


def keys_problem(secret: str, present: Collection[str]) -> str:
    """Say why a Secret with these keys gives no access, or return "". One with only a CA uses the pod's identity."""
    misspelled = any(word in name.lower() for name in present for word in ("access", "secret"))
    keyless = not misspelled and (CA in present or CONFIG_FILE in present)
    if keyless or has_key_pair(present) or CREDENTIALS_FILE in present:
        return ""
    has = f"has the keys {format_names(sorted(present))}" if present else "is empty"
    pairs = ", or ".join(" and ".join(spelling[:2]) for spelling in SPELLINGS[:2])
    return f"Secret {secret} {has}, but needs {pairs}, or an AWS file named {CREDENTIALS_FILE}"
