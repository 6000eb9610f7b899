"""Signs requests to Google Cloud Storage with a service account key, or with a token of the GKE metadata server."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable, Mapping
from datetime import UTC
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit

from google.auth.exceptions import GoogleAuthError
from msgspec.structs import replace

from common.storage.backends.tokens import BearerSigner, Token
from common.storage.backends.transport import Request, Response, ServiceError, Signer, Transport
from common.storage.failure import CREDENTIALS_MISSING, Failure
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.secret_keys import gcs_key_name, gcs_keys_problem, service_account_problem

_SCOPE = "https://www.googleapis.com/auth/cloud-platform"


def credentials_file(secret: MountedSecret) -> str | None:
    """Return the Secret's key, or else the pod's application default credentials, if it has any. Raises Failure."""
    names = secret.names()
    if (name := gcs_key_name(names)) is not None:
        if problem := service_account_problem(text := secret.text(name)):
            raise Failure(CREDENTIALS_MISSING, f"{name} in the destination's Secret {problem}")
        return text
    if secret.directory and (problem := gcs_keys_problem("of the destination", names)):
        raise Failure(CREDENTIALS_MISSING, problem)
    if not (file := os.environ.get("GOOGLE_APPLICATION_CREDENTIALS")):
        return None
    return MountedSecret(str(Path(file).parent)).text(Path(file).name)


def file_signer(text: str, transport: Transport) -> Signer:
    """Return the signer for a credentials file. A service account signs its own tokens, and contacts nobody."""
    fields = dict(json.loads(text))
    if fields.get("type") == "authorized_user":
        from google.oauth2.credentials import Credentials

        credentials = Credentials.from_authorized_user_info(fields)
    else:
        from google.auth import jwt

        credentials = jwt.Credentials.from_service_account_info(
            fields, audience=None, additional_claims={"scope": _SCOPE}
        )
    return BearerSigner(partial(_refresh, credentials, transport.send))


def metadata_signer() -> Signer:
    """Return a signer that asks the metadata server, by its address if its name does not work."""
    from google.auth import compute_engine

    transport = Transport(use_proxy=False)
    name = os.environ.get("GCE_METADATA_HOST") or os.environ.get("GCE_METADATA_ROOT") or "metadata.google.internal"
    address = os.environ.get("GCE_METADATA_IP") or "169.254.169.254"

    def send_to(host: str, request: Request) -> Response:
        url = urlsplit(request.url)._replace(scheme="http", netloc=host).geturl()
        return transport.send(replace(request, url=url))

    def send(request: Request) -> Response:
        try:
            return send_to(name, request)
        except ServiceError as error:
            if not error.unreachable:
                raise
        return send_to(address, request)

    return BearerSigner(partial(_refresh, compute_engine.Credentials(), send))


def _refresh(credentials: Any, send: Callable[[Request], Response]) -> Token:
    def request(url: str, method: str, headers: Mapping[str, str], body: bytes = b"", **_: object) -> SimpleNamespace:
        sent = {name.lower(): value for name, value in headers.items()}
        response = send(Request(method, url, headers=sent, body=body))
        return SimpleNamespace(status=response.status, headers=response.headers, data=response.body)

    try:
        credentials.refresh(request)
    except GoogleAuthError as error:
        raise ValueError(error) from None
    token = credentials.token
    remaining = credentials.expiry.replace(tzinfo=UTC).timestamp() - time.time()
    return Token(token.decode() if isinstance(token, bytes) else token, remaining)
