"""The files and environment variables with which etcdctl and curl use a forwarded port. Pure."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass, field

from cryptography import x509

from common.cli.connection.endpoint import Endpoint

LOOPBACK = "127.0.0.1"
URL_VARIABLE = "TRIAD_URL"
_HOST_NAME = re.compile(r"[A-Za-z0-9]([-.A-Za-z0-9]*[A-Za-z0-9])?")
_ESCAPES = {b"\\": b"\\\\", b'"': b'\\"', b"\n": b"\\n", b"\r": b"\\r", b"\t": b"\\t"}


@dataclass(frozen=True)
class ClientFiles:
    """No variable contains a secret, so they may be printed."""

    url: str
    variables: dict[str, str]
    files: dict[str, bytes] = field(repr=False)
    """The content of each path."""
    verified: bool
    """False if the client does not verify the server's certificate."""
    secret_variables: dict[str, str] = field(default_factory=dict)
    """Variables whose value is a secret, each with the path of the file that holds it."""


def client_files(endpoint: Endpoint, local_port: int, folder: str) -> ClientFiles:
    """Return the configuration of the endpoint's client, with its files in `folder`."""
    host = _certified_host(endpoint) if endpoint.tls and endpoint.ca_bundle else None
    if endpoint.client == "etcdctl" and host not in (LOOPBACK, "localhost"):
        host = None  # etcdctl can verify only the name that it dials
    url = f"{'https' if endpoint.tls else 'http'}://{host or LOOPBACK}:{local_port}{endpoint.path}"
    pem = {"cacert": endpoint.ca_bundle, "cert": endpoint.certificate, "key": endpoint.key}
    paths = {option: os.path.join(folder, f"{option}.pem") for option, content in pem.items() if content}
    files = {path: pem[option] for option, path in paths.items()}
    verified = not endpoint.tls or host is not None
    secret_variables = {}
    if endpoint.client == "etcdctl":
        variables = {"ETCDCTL_ENDPOINTS": url}
        variables |= {f"ETCDCTL_{option.upper()}": path for option, path in paths.items()}
        variables |= {} if verified else {"ETCDCTL_INSECURE_SKIP_TLS_VERIFY": "true"}
        if endpoint.user:  # etcdctl has no option for a password file
            variables["ETCDCTL_USER"] = endpoint.user
            secret_variables["ETCDCTL_PASSWORD"] = os.path.join(folder, "password")
            files[secret_variables["ETCDCTL_PASSWORD"]] = endpoint.password
    else:
        variables = {"CURL_HOME": folder}
        files |= _curl_files(endpoint, host or LOOPBACK, local_port, paths, folder, verified=verified)
    return ClientFiles(url, {URL_VARIABLE: url, **variables}, files, verified, secret_variables)


def _curl_files(
    endpoint: Endpoint, host: str, local_port: int, paths: dict[str, str], folder: str, *, verified: bool
) -> dict[str, bytes]:
    options = {**paths, "noproxy": host, "connect-to": f"{host}:{local_port}:{LOOPBACK}:{local_port}"}
    files = {}
    if endpoint.user:
        # Unlike the option `user`, a netrc file sends the password to one host only. curl before 7.84 has no quoting.
        simple = re.fullmatch(rb"[!#-\[\]-~]+", endpoint.password)
        password = endpoint.password if simple else _quoted(endpoint.password)
        options["netrc-file"] = os.path.join(folder, "netrc")
        files[options["netrc-file"]] = f"machine {host} login {endpoint.user} password ".encode() + password + b"\n"
    lines = [f"{name} = ".encode() + _quoted(os.fsencode(value)) for name, value in options.items()]
    return {**files, os.path.join(folder, ".curlrc"): b"\n".join([*lines, *([] if verified else [b"insecure"]), b""])}


def _quoted(value: bytes) -> bytes:
    return b'"' + re.sub(rb'[\\"\n\r\t]', lambda found: _ESCAPES[found[0]], value) + b'"'


def _certified_host(endpoint: Endpoint) -> str | None:
    """Return a name in the server's certificate, preferably one that every client resolves to the loopback address."""
    try:
        certificate = x509.load_pem_x509_certificate(endpoint.server_certificate)
        extension = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except ValueError, x509.ExtensionNotFound:
        return None
    names = [name.replace("*", "any", 1) for name in extension.get_values_for_type(x509.DNSName)]
    addresses = [str(address) for address in extension.get_values_for_type(x509.IPAddress)]
    usable = [name for name in (*names, *addresses) if _HOST_NAME.fullmatch(name)]
    return next((name for name in (LOOPBACK, "localhost", *usable) if name in usable), None)
