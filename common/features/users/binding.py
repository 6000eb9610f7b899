"""Compares a user's Secret with what it must contain, and builds the next version of it.

The layout is that of the Service Binding specification: one value in each key, with `type` and `provider`.
"""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import dataclass

from common.features.certificates.generate import issue_certificate
from common.features.certificates.parse import InvalidCertificate, check_key_pair, only_certificates, parse_certificate
from common.features.certificates.secret_keys import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.features.certificates.signers import client_signer
from common.features.users import identity
from common.features.users.api import ROTATE_CREDENTIALS
from common.features.users.application import Connection, CopiedCertificate, IssuedCertificate
from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.compare import with_applied_hash
from common.kube.objects import Secret
from common.kube.resource import SECRET
from common.resources.kind import CustomResource
from common.workload.manifests import encode_data, owned_object

PROVIDER = "triad"
KEYS = core_keys.KEYS
"""Lists the keys that the operator wrote. Keys that others add are left alone."""


@dataclass(frozen=True, kw_only=True)
class Binding:
    """The inputs of one user's Secret."""

    user: CustomResource
    name: str
    type: str
    identity: str
    """The identity after any pending rotation."""
    has_password: bool
    connection: Connection
    certificate_source: Secret | None
    """The Secret that `connection.certificate` names."""
    current: Secret | None
    now: float

    def why_outdated(self) -> str:
        """Return why the Secret must be written, or an empty string. Raises InvalidCertificate for an unusable CA."""
        certificate_is_due = self._certificate_is_due()
        if self.current is None:
            return f"Creating Secret {self.name}"
        if self._pending_rotation():
            return f"Replacing the credentials as requested by annotation {ROTATE_CREDENTIALS}"
        if self.has_password and not identity.password_of(self.current):
            return f"Generating a password, because the one in Secret {self.name} was edited"
        if certificate_is_due:
            return "Renewing the client certificate"
        meta = self.current.metadata
        data = self._data()
        is_equal = data.items() <= self.current.data.items()
        is_marked = self._annotations(data).items() <= meta.annotations.items() and meta.controller is not None
        return "" if is_equal and is_marked else f"Updating Secret {self.name}"

    def manifest(self, operator: str) -> JsonDict:
        """Return the Secret, with new credentials where they are due. Key generation blocks, so call it in a thread."""
        data = self._data()
        if self.has_password and (self._pending_rotation() or not identity.password_of(self.current)):
            data[identity.PASSWORD_KEY] = secrets.token_hex(identity.PASSWORD_BYTES).encode()
        desired = self.connection.certificate
        if isinstance(desired, IssuedCertificate) and self.certificate_source and self._certificate_is_due():
            signer = client_signer(self.certificate_source, b"", self.now).signer
            pair = issue_certificate(signer, desired.subject, self.now, desired.lifetime_seconds)
            data |= {CERTIFICATE: pair.certificate, PRIVATE_KEY: pair.key}
        fields = {"type": f"servicebinding.io/{self.type}", "data": encode_data(data)}
        manifest = owned_object(operator, self.user, SECRET, self.name, fields)
        manifest["metadata"]["annotations"] = self._annotations(data)
        return with_applied_hash(manifest)

    def _data(self) -> dict[str, bytes]:
        """Return the desired entries, with the current values of those that the operator generates."""
        entries = {
            **self.connection.entries,
            "type": self.type,
            "provider": PROVIDER,
            identity.USERNAME_KEY: identity.username(self.user.metadata, self.identity),
        }
        if self.has_password:
            entries[identity.PASSWORD_KEY] = identity.password_of(self.current)
        if self.connection.certificate is not None:
            is_copy = isinstance(self.connection.certificate, CopiedCertificate)
            source = self.certificate_source if is_copy else self.current
            entries |= {key: _value(source, key) for key in (CERTIFICATE, PRIVATE_KEY)}
        data = {key: value.encode() if isinstance(value, str) else value for key, value in entries.items()}
        if CA_BUNDLE in data:
            data[CA_BUNDLE] = only_certificates(data[CA_BUNDLE])
        return data

    def _annotations(self, data: Mapping[str, bytes]) -> dict[str, str]:
        previous = identity.rotation_of(self.user, None if self.current is None else self.current.metadata)
        return {
            identity.IDENTITY: self.identity,
            identity.ROTATION: self._pending_rotation() or previous,
            KEYS: ",".join(sorted(data)),
        }

    def _pending_rotation(self) -> str:
        return identity.pending_rotation(self.user, None if self.current is None else self.current.metadata)

    def _certificate_is_due(self) -> bool:
        desired = self.connection.certificate
        if not isinstance(desired, IssuedCertificate) or self.certificate_source is None:
            return False
        certificate = _value(self.current, CERTIFICATE)
        if client_signer(self.certificate_source, certificate, self.now).reissue or self._pending_rotation():
            return True
        try:
            check_key_pair(certificate, _value(self.current, PRIVATE_KEY))
        except InvalidCertificate:
            return True
        return parse_certificate(certificate).common_name != desired.subject.common_name


def certificate_validity(secret: Secret | None) -> tuple[float, float] | None:
    """Return when the certificate in a user's Secret became valid and when it expires, if it has one."""
    if not (pem := _value(secret, CERTIFICATE)):
        return None
    try:
        certificate = parse_certificate(pem)
    except InvalidCertificate:
        return None
    return certificate.not_before, certificate.not_after


def _value(secret: Secret | None, key: str) -> bytes:
    return b"" if secret is None else secret.data.get(key, b"")
