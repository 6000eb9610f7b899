"""Signs requests to Azure Blob Storage with an account key, a SAS token or Microsoft Entra Workload ID."""

from __future__ import annotations

import base64
import hmac
import os
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import unquote, urlencode, urlsplit

from common.storage import failure
from common.storage.backends.tokens import BearerSigner, Token
from common.storage.backends.transport import Request, Signer, Transport
from common.storage.failure import Failure
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.secret_keys import azure_key_name, azure_keys_problem

_IDENTITY_VARIABLES = ("AZURE_CLIENT_ID", "AZURE_TENANT_ID", "AZURE_FEDERATED_TOKEN_FILE")
_SIGNED_HEADERS = (
    "content-encoding", "content-language", "content-length", "content-md5", "content-type", "date",
    "if-modified-since", "if-match", "if-none-match", "if-unmodified-since", "range",
)  # fmt: skip


def azure_credentials(account: str, secret: MountedSecret, transport: Transport) -> tuple[str, Signer]:
    """Return `key`, `sas_token` or "" with the signer. Raises Failure, or ValueError for a malformed value."""
    names = [name for name in secret.names() if secret.text(name)]
    if (found := azure_key_name(names)) is not None:
        kind, name = found
        if kind == "key":
            return kind, partial(sign_with_key, account, base64.b64decode(secret.text(name), validate=True))
        parameters = _sas_parameters(secret.text(name))
        return kind, lambda request: request.query.update(parameters)
    if secret.directory and (problem := azure_keys_problem("of the destination", names)):
        raise Failure(failure.CREDENTIALS_MISSING, problem)
    if missing := [name for name in _IDENTITY_VARIABLES if not os.environ.get(name)]:
        raise Failure(
            failure.CREDENTIALS_MISSING,
            f"The destination has no key, and the pod has no workload identity ({missing[0]} is not set); set "
            "secretName, or set serviceAccountName to a ServiceAccount with the annotation "
            "azure.workload.identity/client-id, and enable workload identity on the cluster",
        )
    return "", BearerSigner(partial(_exchange_token, transport))


def sign_with_key(account: str, key: bytes, request: Request) -> None:
    """Add a Shared Key signature."""
    headers = request.headers | {"content-length": str(len(request.body) or "")}
    query = {name.lower(): value for name, value in request.query.items()}
    lines = [
        request.method,
        *(headers.get(name, "") for name in _SIGNED_HEADERS),
        *(f"{name}:{headers[name]}" for name in sorted(headers) if name.startswith("x-ms-")),
        f"/{account}{urlsplit(request.url).path}",
        *(f"{name}:{query[name]}" for name in sorted(query)),
    ]
    signature = base64.b64encode(hmac.digest(key, "\n".join(lines).encode(), "sha256")).decode()
    request.headers["authorization"] = f"SharedKey {account}:{signature}"


def _sas_parameters(token: str) -> dict[str, str]:
    """A token may be percent-encoded or not, so a plus sign is part of the signature."""
    pairs = (pair.strip() for pair in unquote(token).lstrip("?").split("&"))
    return dict(pair.split("=", 1) for pair in pairs if pair)


def _exchange_token(transport: Transport) -> Token:
    from msal import ConfidentialClientApplication

    try:
        assertion = Path(os.environ["AZURE_FEDERATED_TOKEN_FILE"]).read_text(encoding="utf-8").strip()
    except OSError as error:
        problem = f"Cannot read the federated token in {error.filename}: {error.strerror}"
        raise Failure(failure.IDENTITY_REJECTED, f"{problem}; check the pod's volumes and fsGroup") from None
    host = os.environ.get("AZURE_AUTHORITY_HOST") or "https://login.microsoftonline.com"
    application = ConfidentialClientApplication(
        os.environ["AZURE_CLIENT_ID"],
        client_credential={"client_assertion": lambda: assertion},
        authority=f"{host.rstrip('/')}/{os.environ['AZURE_TENANT_ID']}",
        instance_discovery=False,  # it would ask the public cloud about any other
        http_client=_MsalClient(transport),
    )
    result = application.acquire_token_for_client(["https://storage.azure.com/.default"])
    return Token(result["access_token"], float(result["expires_in"]))


class _MsalClient:
    """MSAL's interface of an HTTP client."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def get(self, url: str, **_: object) -> SimpleNamespace:
        return self._send(Request("GET", url))

    def post(self, url: str, data: Mapping[str, str], headers: Mapping[str, str], **_: object) -> SimpleNamespace:
        sent = {name.lower(): value for name, value in headers.items() if value}
        sent["content-type"] = "application/x-www-form-urlencoded"
        return self._send(Request("POST", url, headers=sent, body=urlencode(data).encode()))

    def _send(self, request: Request) -> SimpleNamespace:
        response = self._transport.send(request)
        return SimpleNamespace(status_code=response.status, headers=response.headers, text=response.body.decode())
