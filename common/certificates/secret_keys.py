"""Under which keys of a Secret a certificate stands, and the volume that brings it to a container."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from msgspec import Struct

CERTIFICATE, KEY, CA_BUNDLE = "tls.crt", "tls.key", "ca.crt"
"""Names of the files in a container, whatever their keys in the Secret are called."""


class SecretKeys(Struct, frozen=True):
    """The keys of a Secret under which one certificate stands."""

    certificate: str = CERTIFICATE
    key: str = KEY
    authorities: str = CA_BUNDLE

    @property
    def all(self) -> tuple[str, str, str]:
        """In the order in which they are named to people."""
        return self.certificate, self.key, self.authorities


STANDARD_KEYS = SecretKeys()
"""Kubernetes' own names."""


def find_keys(accepted: Sequence[SecretKeys], present: Collection[str]) -> SecretKeys | None:
    """Under which keys a Secret holds a certificate; None where none of the accepted three are complete."""
    return next((keys for keys in accepted if all(k in present for k in keys.all)), None)


def missing_keys(accepted: Sequence[SecretKeys], present: Collection[str]) -> str:
    """What to tell of a Secret that holds none of them completely: the keys that the nearest one lacks."""
    nearest = max(accepted, key=lambda keys: sum(k in present for k in keys.all))
    return ", ".join(k for k in nearest.all if k not in present)


def certificate_volume(name: str, secret: str, keys: SecretKeys = STANDARD_KEYS) -> dict[str, Any]:
    """The volume of one certificate. Not by subPath: such a mount never sees a renewed certificate."""
    paths = zip(keys.all, STANDARD_KEYS.all, strict=True)
    return {
        "name": name,
        "secret": {
            "secretName": secret,
            "defaultMode": 0o440,  # fsGroup lets the container's user read it
            "items": [{"key": key, "path": path} for key, path in paths],
        },
    }
