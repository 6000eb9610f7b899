"""The keys of a destination's Secrets. Pure."""

from __future__ import annotations

import json
from collections.abc import Collection

from common.text import format_names

CA = "ca.crt"
CREDENTIALS_FILE = "credentials"
CONFIG_FILE = "config"
CREDENTIAL_SETTINGS = ("aws_access_key_id", "aws_secret_access_key", "aws_session_token")
"""What the AWS SDKs call the three values."""
OWN_NAMES = ("access-key", "secret-key", "session-token")
SPELLINGS = (OWN_NAMES, tuple(name.upper() for name in CREDENTIAL_SETTINGS), CREDENTIAL_SETTINGS)
ALL_KEY_NAMES = frozenset(name for spelling in SPELLINGS for name in spelling)
AZURE_NAMES = {
    "sas_token": ("sas-token", "AZURE_STORAGE_SAS_TOKEN"),
    "key": ("account-key", "AZURE_STORAGE_KEY", "azurestorageaccountkey"),
}
GCS_KEY = "credentials.json"
_SERVICE_ACCOUNT_FIELDS = ("client_id", "client_email", "private_key", "private_key_id")
CURRENT_KEY = "key.txt"
"""In the Secret for client-side encryption: the key for new backups."""
MORE_RECIPIENTS = "recipients.txt"
"""In the same Secret: further public keys that can read new backups."""
IDENTITY_PREFIX = "AGE-SECRET-KEY-"
"""The start of a line with a private key."""


def key_names(present: Collection[str]) -> dict[str, str]:
    """Return the Secret key of each of the SETTINGS. A credentials file takes precedence over AWS's variable names."""
    own = any(name in present for name in (*OWN_NAMES, CREDENTIALS_FILE))
    spelling = next((names for names in SPELLINGS if not own and names[0] in present), OWN_NAMES)
    return {setting: name for setting, name in zip(CREDENTIAL_SETTINGS, spelling, strict=True) if name in present}


def has_key_pair(present: Collection[str]) -> bool:
    """Whether the Secret has an access key and a secret key."""
    return key_names(present).keys() >= set(CREDENTIAL_SETTINGS[:2])


def keys_problem(secret: str, present: Collection[str]) -> str:
    """Say why a Secret with these keys gives no access, or return "". One with only a CA uses the pod's identity."""
    misspelled = any(word in name.lower() for name in present for word in ("access", "secret"))
    keyless = not misspelled and (CA in present or CONFIG_FILE in present)
    if keyless or has_key_pair(present) or CREDENTIALS_FILE in present:
        return ""
    pairs = ", or ".join(" and ".join(spelling[:2]) for spelling in SPELLINGS[:2])
    return f"Secret {secret} {_has(present)}, but needs {pairs}, or an AWS file named {CREDENTIALS_FILE}"


def azure_key_name(present: Collection[str]) -> tuple[str, str] | None:
    """Return `sas_token` or `key` with the Secret key that has it. A SAS token wins, because it grants less."""
    return next(((kind, name) for kind, names in AZURE_NAMES.items() for name in names if name in present), None)


def azure_keys_problem(secret: str, present: Collection[str]) -> str:
    """Like `keys_problem`, for Azure."""
    usable = azure_key_name(present) is not None or list(present) == [CA]
    return "" if usable else f"Secret {secret} {_has(present)}, but needs account-key or sas-token"


def gcs_key_name(present: Collection[str]) -> str | None:
    """Return the Secret key with the service account key: credentials.json, or else the only JSON file."""
    files = [name for name in present if name.endswith(".json")]
    return GCS_KEY if GCS_KEY in files else files[0] if len(files) == 1 else None


def gcs_keys_problem(secret: str, present: Collection[str]) -> str:
    """Like `keys_problem`, for Google Cloud Storage."""
    usable = gcs_key_name(present) is not None or list(present) == [CA]
    return "" if usable else f"Secret {secret} {_has(present)}, but needs a service account key as {GCS_KEY}"


def service_account_problem(text: str) -> str:
    """Say why a file is not a service account key, or return "". The result follows the file's name."""
    try:
        fields = json.loads(text)
    except ValueError:
        fields = None
    is_key = isinstance(fields, dict) and fields.get("type") == "service_account"
    if is_key and all(isinstance(fields.get(name), str) for name in _SERVICE_ACCOUNT_FIELDS):
        return ""
    return "is not a service account key; use the JSON file of `gcloud iam service-accounts keys create`"


def encryption_keys_problem(secret: str, present: Collection[str]) -> str:
    """Say why a Secret with these keys cannot encrypt, or return ""."""
    needs = f"needs the output of age-keygen as {CURRENT_KEY}"
    return "" if CURRENT_KEY in present else f"Secret {secret} {_has(present)}, but {needs}"


def _has(present: Collection[str]) -> str:
    return f"has the keys {format_names(sorted(present))}" if present else "is empty"


KEYS_PROBLEMS = {"s3": keys_problem, "azure": azure_keys_problem, "gcs": gcs_keys_problem}
"""The check of a Secret for each provider that has credentials."""
