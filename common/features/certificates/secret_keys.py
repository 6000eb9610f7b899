"""The data keys of a certificate Secret, and the volume that mounts it."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from msgspec import Struct

# File names inside the container, regardless of the keys in the Secret.
CERTIFICATE = "tls.crt"
PRIVATE_KEY = "tls.key"
CA_BUNDLE = "ca.crt"
CA_KEY = "ca.key"
"""The private key of a CA that the user provides."""


class SecretKeys(Struct, frozen=True):
    """The Secret keys that hold a certificate, its private key and the CA bundle."""

    certificate: str = CERTIFICATE
    key: str = PRIVATE_KEY
    ca_bundle: str = CA_BUNDLE

    @property
    def all(self) -> tuple[str, str, str]:
        """All three keys, in the order that messages list them."""
        return self.certificate, self.key, self.ca_bundle


STANDARD_KEYS = SecretKeys()


def find_keys(accepted: Sequence[SecretKeys], present: Collection[str]) -> SecretKeys | None:
    """Return the first accepted set of keys that the Secret contains completely, or None."""
    return next((keys for keys in accepted if all(k in present for k in keys.all)), None)


def missing_keys(accepted: Sequence[SecretKeys], present: Collection[str]) -> str:
    """Return the keys that the closest accepted set lacks, formatted for a message."""
    nearest = max(accepted, key=lambda keys: sum(k in present for k in keys.all))
    return ", ".join(k for k in nearest.all if k not in present)


def certificate_volume(name: str, secret: str, keys: SecretKeys = STANDARD_KEYS) -> dict[str, object]:
    """Return the volume for a certificate. Do not mount it with subPath, which never receives renewals."""
    paths = zip(keys.all, STANDARD_KEYS.all, strict=True)
    return {
        "name": name,
        "secret": {
            "secretName": secret,
            "defaultMode": 0o440,  # fsGroup lets the container's user read it
            "items": [{"key": key, "path": path} for key, path in paths],
        },
    }
