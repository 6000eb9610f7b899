"""The Secret and the ConfigMap that every case's namespace holds."""

from __future__ import annotations

import time
from functools import cache
from typing import Any
from uuid import UUID

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from tests.parity.cases import CONFIG_MAP, SECRET

YEAR = 365 * 86400.0  # seconds


@cache
def _certificates() -> dict[str, str]:
    """Return real certificates, because both operators parse them. They become files, not configuration text."""
    now = time.time()
    ca = generate_ca("parity", now)
    pair = issue_certificate(ca, Subject(common_name="prometheus", client=True), now, YEAR)
    return {"ca": ca.certificate.decode(), "cert": pair.certificate.decode(), "key": pair.key.decode()}


def credentials(namespace: str) -> list[dict[str, Any]]:
    """Return the manifests of the Secret and the ConfigMap."""
    words = {
        "user": "admin",
        "password": 'p"a: #ss',
        "token": "t0ken",
        "id": "client",
        "secret": "s3cret",
        "uuid": str(UUID(int=1)),
    }
    return [
        {
            "apiVersion": "v1", "kind": "Secret", "metadata": {"name": SECRET, "namespace": namespace},
            "stringData": {**words, **_certificates()},
        },
        {
            "apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": CONFIG_MAP, "namespace": namespace},
            "data": {"id": "client", "ca": _certificates()["ca"], "cert": _certificates()["cert"]},
        },
    ]  # fmt: skip
