"""Executes certificate calls: reads the current Secrets, generates keys in a thread, and writes the result.

Every write is a create or has a resourceVersion precondition, so writers cannot overwrite each other and an interrupted
step can be retried.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping

from common.certificates import secret_annotations
from common.certificates.calls import Certify, DropAuthority, MakeAuthority, RotateAuthority, TlsCall, Trust
from common.certificates.generate import generate_ca, issue_certificate
from common.certificates.parse import merge_bundles, parse_certificate, parse_chain
from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE, KEY
from common.certificates.signers import PREVIOUS_CA_CERTIFICATE, PREVIOUS_CA_KEY
from common.certificates.spec import DesiredCertificates, KeyPair
from common.control.key import Key
from common.control.operator import World
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.json_types import JsonDict
from common.kube.objects import Secret
from common.kube.ownership import write_secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret
from common.resources.kind import CustomResource
from common.workload.manifests import encode_data

SecretBuilder = Callable[[str, Mapping[str, str], Mapping[str, str]], JsonDict]
"""Builds a Secret manifest with the operator's labels and owner from a name, annotations and data."""


class Issuer:
    """Executes the certificate calls of one cluster."""

    def __init__(
        self, operator: str, key: Key, resource: CustomResource, desired: DesiredCertificates,
        build_secret: SecretBuilder, world: World, client: Client,
    ) -> None:  # fmt: skip
        self._operator = operator
        self._key = key
        self._resource = resource
        self._desired = desired
        self._build_secret = build_secret
        self._world = world
        self._client = client

    async def do(self, call: TlsCall) -> None:
        """Execute a call. Raises Conflict if a Secret has changed since the call was planned."""
        match call:
            case MakeAuthority():
                await self._create_ca(call)
            case RotateAuthority():
                await self._rotate(call)
            case DropAuthority():
                await self._remove_previous_ca(call)
            case Certify():
                ca = (None if any(call.instead_of) else self._created_ca()) or await self._read_ca()
                leaves = zip(call.secrets, call.parts, call.instead_of, strict=True)
                await asyncio.gather(*(self._issue(ca, call.by_newest, *leaf) for leaf in leaves))
            case Trust():
                ca = await self._read_ca()
                await asyncio.gather(*(self._update_trust(ca, name) for name in call.secrets))
            case _:
                raise TypeError(f"Unknown certificate call {type(call).__name__}")

    async def _create_ca(self, call: MakeAuthority) -> None:
        # Skip the read for a new cluster: the create fails with a conflict if the Secret exists after all.
        present = await self._read(call.secret) if self._is_cached(call.secret) else None
        if present is not None:
            await self._restore_annotations(present, call)
            return
        leaves = await asyncio.gather(
            *(self._read(name) for name in self._desired.secrets.values() if self._is_cached(name))
        )
        trusted = [s.data[CA_BUNDLE] for s in leaves if s is not None and s.data.get(CA_BUNDLE)]
        pair = await asyncio.to_thread(generate_ca, self._desired.common_name, self._world.now)
        await self._write_ca(call.secret, None, pair, [*trusted, pair.certificate], call.trust, "")

    async def _restore_annotations(self, present: Secret, call: MakeAuthority) -> None:
        """Handle an existing CA Secret that was cached after the plan was made, or whose annotations were removed."""
        owner = present.metadata.controller
        if owner is not None and owner.uid != self._resource.metadata.uid:
            raise _conflict(call.secret)  # it belongs to a deleted cluster and will be garbage collected
        if secret_annotations.parse_ca(present.metadata.annotations) is None:
            trusted = [present.data[CA_BUNDLE]]
            await self._write_ca(call.secret, present, _key_pair(present), trusted, call.trust, "")

    async def _rotate(self, call: RotateAuthority) -> None:
        secret = await self._read_ca()
        observed = secret_annotations.parse_ca(secret.metadata.annotations)
        if observed is None or observed.key_id != call.from_key_id or len(observed.trusted) > 1:
            return
        previous = _key_pair(secret)
        pair = await asyncio.to_thread(generate_ca, self._desired.common_name, self._world.now)
        trusted = [secret.data[CA_BUNDLE], pair.certificate]
        await self._write_ca(call.secret, secret, pair, trusted, observed.trust + 1, call.request, previous)

    async def _remove_previous_ca(self, call: DropAuthority) -> None:
        secret = await self._read_ca()
        observed = secret_annotations.parse_ca(secret.metadata.annotations)
        if observed is None or observed.trusted == (call.keep_key_id,):
            return
        if observed.key_id != call.keep_key_id:
            raise _conflict(call.secret)
        pair = _key_pair(secret)
        await self._write_ca(call.secret, secret, pair, [pair.certificate], observed.trust + 1, observed.rotation)

    async def _write_ca(
        self, name: str, before: Secret | None, pair: KeyPair, trusted: list[bytes], trust: int, request: str,
        previous: KeyPair | None = None,
    ) -> None:  # fmt: skip
        ca_bundle = merge_bundles(trusted)
        data = {CERTIFICATE: pair.certificate, KEY: pair.key, CA_BUNDLE: ca_bundle}
        if previous is not None:
            data |= {PREVIOUS_CA_CERTIFICATE: previous.certificate, PREVIOUS_CA_KEY: previous.key}
        ids = tuple(info.key_id for info in parse_chain(ca_bundle))
        if before is None:
            request = request or self._resource.metadata.annotations.get(secret_annotations.ROTATE_CA, "")
        annotations = secret_annotations.ca_annotations(parse_certificate(pair.certificate), ids, trust, request)
        await self._write(name, before, data, annotations)

    async def _issue(self, ca: Secret, by_newest: bool, name: str, part: str, replaces: str) -> None:
        subject = self._desired.subjects[part]
        previous = KeyPair(ca.data.get(PREVIOUS_CA_CERTIFICATE, b""), ca.data.get(PREVIOUS_CA_KEY, b""))
        signer = _key_pair(ca) if by_newest or not previous.key else previous
        # Skip the read for a new cluster: the create fails with a conflict if the Secret exists after all.
        before = await self._read(name) if replaces or self._is_cached(name) else None
        if before is not None and before.metadata.annotations.get(secret_annotations.FINGERPRINT, "") != replaces:
            raise _conflict(name)
        pair = await asyncio.to_thread(issue_certificate, signer, subject, self._world.now, self._desired.life)
        data = {CERTIFICATE: pair.certificate, KEY: pair.key, CA_BUNDLE: ca.data[CA_BUNDLE]}
        annotations = secret_annotations.leaf_annotations(
            parse_certificate(pair.certificate), subject.digest, _trust_revision(ca)
        )
        await self._write(name, before, data, annotations)

    async def _update_trust(self, ca: Secret, name: str) -> None:
        before = await self._read(name)
        if before is None:
            raise _conflict(name)
        data = {**before.data, CA_BUNDLE: ca.data[CA_BUNDLE]}
        kept = {k: v for k, v in before.metadata.annotations.items() if k in secret_annotations.LEAF_ANNOTATIONS}
        await self._write(name, before, data, {**kept, secret_annotations.TRUST_REVISION: str(_trust_revision(ca))})

    def _created_ca(self) -> Secret | None:
        """Return the CA that the previous call created, unless it has changed since."""
        observed = self._world.store(SECRET).get(self._key.namespace, self._desired.authority)
        return None if observed is None or self._world.secrets is None else self._world.secrets.take(observed.metadata)

    async def _read_ca(self) -> Secret:
        name = self._desired.authority
        found = await self._read(name)
        if found is None or not {CERTIFICATE, KEY, CA_BUNDLE} <= found.data.keys():
            raise _conflict(name)
        return found

    def _is_cached(self, name: str) -> bool:
        return self._world.store(SECRET).get(self._key.namespace, name) is not None

    async def _read(self, name: str) -> Secret | None:
        return await read_secret(self._client, self._key.namespace, name)

    async def _write(
        self, name: str, before: Secret | None, data: Mapping[str, bytes], annotations: Mapping[str, str]
    ) -> None:
        manifest = self._build_secret(name, annotations, encode_data(data))
        response = await write_secret(self._client, manifest, self._operator, before)
        if before is None and name == self._desired.authority and self._world.secrets is not None:
            self._world.secrets.keep(response)
        self._world.remember(SECRET, response)


def _key_pair(ca: Secret) -> KeyPair:
    return KeyPair(ca.data[CERTIFICATE], ca.data[KEY])


def _trust_revision(ca: Secret) -> int:
    observed = secret_annotations.parse_ca(ca.metadata.annotations)
    if observed is None:
        raise _conflict(ca.metadata.name)
    return observed.trust


def _conflict(name: str) -> Conflict:
    return Conflict(409, "Changed", f"Secret {name} changed after it was observed")
