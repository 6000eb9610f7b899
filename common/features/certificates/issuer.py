"""Executes certificate calls: reads the current Secrets, generates keys in a thread, and writes the result.

Every write is a create or has a resourceVersion precondition, so writers cannot overwrite each other and an interrupted
step can be retried.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.features.certificates import overlap, secret_annotations
from common.features.certificates.calls import (
    CompleteRotation,
    CreateCa,
    IssueCertificates,
    RemovePreviousCas,
    RotateCa,
    ScheduleOverlap,
    TlsCall,
    UpdateCaBundle,
)
from common.features.certificates.company_ca import CompanyCA, read_company_ca
from common.features.certificates.generate import cross_sign, generate_ca, issue_certificate
from common.features.certificates.observation import ObservedCA, PreviousCA
from common.features.certificates.parse import (
    InvalidCertificate,
    as_pem,
    as_pkcs8,
    filter_bundle,
    load_certificates,
    merge_bundles,
    parse_certificate,
    parse_chain,
)
from common.features.certificates.secret_keys import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.features.certificates.signers import PREVIOUS_CA_CERTIFICATE, PREVIOUS_CA_KEY, issuing_key_id, key_pairs
from common.features.certificates.spec import DesiredCertificates, KeyPair
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import Conflict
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
        self,
        operator: str,
        key: Key,
        resource: CustomResource,
        desired: DesiredCertificates,
        build_secret: SecretBuilder,
        world: World,
        client: Client,
    ) -> None:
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
            case CreateCa():
                await self._create_ca(call)
            case RotateCa():
                await self._rotate(call)
            case ScheduleOverlap():
                await self._schedule_overlap()
            case CompleteRotation():
                await self._complete_rotation(call)
            case RemovePreviousCas():
                await self._remove_previous_ca(call)
            case IssueCertificates():
                ca = (None if any(call.instead_of) else self._created_ca()) or await self._read_ca()
                signer = _signer(ca, call, self._world.now)
                leaves = zip(call.secrets, call.parts, call.instead_of, strict=True)
                await asyncio.gather(*(self._issue(ca, signer, *leaf) for leaf in leaves))
            case UpdateCaBundle():
                ca = await self._read_ca()
                await asyncio.gather(*(self._update_trust(ca, name) for name in call.secrets))
            case _:
                raise TypeError(f"Unknown certificate call {type(call).__name__}")

    async def _create_ca(self, call: CreateCa) -> None:
        # Skip the read for a new cluster: the create fails with a conflict if the Secret exists after all.
        present = await self._read(call.secret) if self._is_cached(call.secret) else None
        if present is not None:
            await self._restore_annotations(present, call)
            return
        leaves = await asyncio.gather(
            *(self._read(name) for name in self._desired.secrets.values() if self._is_cached(name))
        )
        trusted = [s.data[CA_BUNDLE] for s in leaves if s is not None and self._verifies_peers(s)]
        pair = await asyncio.to_thread(generate_ca, self._desired.common_name, self._world.now)
        bundle = merge_bundles([*trusted, pair.certificate])
        annotations = self._resource.metadata.annotations
        request = annotations.get(secret_annotations.ROTATE_CA, "")
        state = self._with_schedules(_describe(pair, bundle, call.trust, request), {})
        # Nobody asked to cut off the clients of a deleted CA.
        has_clients = any(previous.serves_until for previous in state.previous)
        spent = overlap.spent_removal(annotations, "" if has_clients else request)
        await self._write_ca(None, [pair], bundle, replace(state, spent_removal=spent))

    def _verifies_peers(self, leaf: Secret) -> bool:
        """Whether a Secret's CAs may admit pods. Those copied with a user's server certificate can be public."""
        part = next(part for part, name in self._desired.secrets.items() if name == leaf.metadata.name)
        subject = self._desired.subjects[part]
        is_issued = secret_annotations.parse_leaf(leaf.metadata.annotations).subject == subject.digest
        return bool(leaf.data.get(CA_BUNDLE)) and (is_issued or subject.client)

    async def _restore_annotations(self, present: Secret, call: CreateCa) -> None:
        """Handle an existing CA Secret that was cached after the plan was made, or whose annotations were removed."""
        owner = present.metadata.controller
        if owner is not None and owner.uid != self._resource.metadata.uid:
            raise _conflict(call.secret)  # it belongs to a deleted cluster and will be garbage collected
        if secret_annotations.parse_ca(present.metadata.annotations) is None:
            await self._annotate_ca(present, _describe(_key_pair(present), present.data[CA_BUNDLE], call.trust, ""))

    async def _rotate(self, call: RotateCa) -> None:
        secret = await self._read_ca()
        observed = secret_annotations.parse_ca(secret.metadata.annotations)
        if observed is None or observed.key_id != call.from_key_id:
            return
        if observed.has_expired(self._world.now):
            await self._replace_expired_ca(secret, observed, call.request)
            return
        if issuing_key_id(secret) != observed.key_id:
            return
        pairs = key_pairs(secret)
        pair = await asyncio.to_thread(generate_ca, self._desired.common_name, self._world.now)
        bundle = merge_bundles([secret.data[CA_BUNDLE], pair.certificate])
        new_request = "" if call.request == observed.rotation else call.request
        state = replace(
            _describe(pair, bundle, observed.trust + 1, call.request),
            previous=observed.previous,
            issuing=observed.key_id,
            spent_removal=overlap.spent_removal(self._resource.metadata.annotations, new_request),
        )
        await self._write_ca(secret, [*pairs.values(), pair], bundle, self._with_schedules(state, pairs))

    async def _replace_expired_ca(self, secret: Secret, expired: ObservedCA, request: str) -> None:
        pair = await asyncio.to_thread(generate_ca, self._desired.common_name, self._world.now)
        state = _describe(pair, pair.certificate, expired.trust + 1, request)
        spent = overlap.spent_removal(self._resource.metadata.annotations, "")
        await self._write_ca(secret, [pair], pair.certificate, replace(state, spent_removal=spent))

    async def _schedule_overlap(self) -> None:
        secret = await self._read_ca()
        observed = _state(secret)
        if observed.lacks_schedule:
            spent = overlap.spent_removal(self._resource.metadata.annotations, observed.rotation)
            has_switched = any(leaf.key_id == observed.key_id for leaf in self._schedules_without_key())
            # An upgrade of the operator must restart no pod, which a return to the previous CA could.
            may_serve = self._desired.reloads_certificates or not has_switched
            state = self._with_schedules(replace(observed, spent_removal=spent), key_pairs(secret) if may_serve else {})
            await self._annotate_ca(secret, state)

    def _with_schedules(self, state: ObservedCA, pairs: Mapping[str, KeyPair]) -> ObservedCA:
        """Add a schedule for each previous CA that has none. `pairs` are the CAs whose keys exist."""
        now = self._world.now
        schedules = {lost.key_id: lost for lost in self._schedules_without_key()}
        # Clients may have certificates from the other CAs of a deleted Secret.
        last_use = max((lost.not_after for lost in schedules.values()), default=0.0)
        if self._desired.client_facing:
            for key_id, pair in pairs.items():
                info = parse_certificate(pair.certificate)
                schedules[key_id] = overlap.schedule(key_id, info.not_before, info.not_after, now)
        schedules |= {previous.key_id: previous for previous in state.previous}
        schedules.pop(state.key_id, None)
        not_after = last_use if schedules else 0.0
        key_ids = (key_id for key_id in state.trusted if key_id != state.key_id)
        previous = (schedules.get(key_id, PreviousCA(key_id=key_id, not_after=not_after)) for key_id in key_ids)
        return replace(state, previous=tuple(previous))

    def _schedules_without_key(self) -> Iterator[PreviousCA]:
        """Yield how long each client-facing certificate lasts if its CA cannot renew it. The shortest is last."""
        leaves = []
        for part in self._desired.client_facing:
            found = self._world.store(SECRET).get(self._key.namespace, self._desired.secrets[part])
            leaf = secret_annotations.parse_leaf({} if found is None else found.metadata.annotations)
            if leaf.subject == self._desired.subjects[part].digest:  # not one that was copied from a user's Secret
                leaves.append(leaf)
        for leaf in sorted(leaves, key=lambda one: -one.not_after):
            yield overlap.schedule(leaf.issuer, leaf.not_before, leaf.not_after, self._world.now, has_key=False)

    async def _complete_rotation(self, call: CompleteRotation) -> None:
        secret = await self._read_ca()
        observed = _state(secret)
        if observed.key_id != call.key_id:
            raise _conflict(call.secret)
        await self._annotate_ca(secret, replace(observed, issuing=call.key_id))

    async def _remove_previous_ca(self, call: RemovePreviousCas) -> None:
        secret = await self._read_ca()
        observed = secret_annotations.parse_ca(secret.metadata.annotations)
        kept = {*call.keep_previous, call.keep_key_id}
        if observed is None or kept.issuperset(observed.trusted):
            return
        if observed.key_id != call.keep_key_id:
            raise _conflict(call.secret)
        state = replace(
            observed,
            trusted=tuple(key_id for key_id in observed.trusted if key_id in kept),
            trust=observed.trust + 1,
            previous=tuple(previous for previous in observed.previous if previous.key_id in kept),
        )
        pairs = [pair for key_id, pair in key_pairs(secret).items() if key_id in kept]
        await self._write_ca(secret, pairs, filter_bundle(secret.data[CA_BUNDLE], kept), state)

    async def _annotate_ca(self, secret: Secret, state: ObservedCA) -> None:
        await self._write_ca(secret, list(key_pairs(secret).values()), secret.data[CA_BUNDLE], state)

    async def _write_ca(
        self, before: Secret | None, pairs: Sequence[KeyPair], bundle: bytes, state: ObservedCA
    ) -> None:
        *previous, newest = pairs
        data = {CERTIFICATE: newest.certificate, PRIVATE_KEY: newest.key, CA_BUNDLE: bundle}
        if previous:
            data[PREVIOUS_CA_CERTIFICATE] = as_pem(load_certificates(pair.certificate)[0] for pair in previous)
            data[PREVIOUS_CA_KEY] = b"".join(as_pkcs8(pair.key) for pair in previous)
        info = parse_certificate(newest.certificate)
        annotations = secret_annotations.ca_annotations(info, state.trusted, state.trust, state.rotation)
        await self._write(
            self._desired.ca_secret, before, data, annotations | secret_annotations.overlap_annotations(state)
        )

    async def _issue(self, ca: Secret, signer: KeyPair, name: str, part: str, replaces: str) -> None:
        subject = self._desired.subjects[part]
        # Skip the read for a new cluster: the create fails with a conflict if the Secret exists after all.
        before = await self._read(name) if replaces or self._is_cached(name) else None
        if before is not None and before.metadata.annotations.get(secret_annotations.FINGERPRINT, "") != replaces:
            raise _conflict(name)
        pair = await asyncio.to_thread(
            issue_certificate, signer, subject, self._world.now, self._desired.lifetime_seconds
        )
        data = {CERTIFICATE: pair.certificate, PRIVATE_KEY: pair.key, CA_BUNDLE: ca.data[CA_BUNDLE]}
        info = parse_certificate(pair.certificate)
        annotations = secret_annotations.leaf_annotations(info, subject.digest, _state(ca).trust)
        if (company := await self._cross_signer(part)) is not None:
            link = await asyncio.to_thread(
                cross_sign, signer.certificate, company.signer, self._world.now, info.not_after
            )
            data[CERTIFICATE] += link + company.intermediates
            annotations[secret_annotations.CROSS_SIGNER] = company.digest
        elif before is not None and secret_annotations.CROSS_SIGNER in before.metadata.annotations:
            annotations[secret_annotations.CROSS_SIGNER] = ""  # an apply does not remove what a create has set
        await self._write(name, before, data, annotations)

    async def _cross_signer(self, part: str) -> CompanyCA | None:
        """An unusable Secret is reported, and must not keep a certificate from being renewed."""
        name = self._desired.cross_signer
        secret = await self._read(name) if name and part in self._desired.client_facing else None
        try:
            return None if secret is None else read_company_ca(secret, self._world.now, signs_ca=True)
        except InvalidCertificate:
            return None

    async def _update_trust(self, ca: Secret, name: str) -> None:
        before = await self._read(name)
        if before is None:
            raise _conflict(name)
        data = {**before.data, CA_BUNDLE: ca.data[CA_BUNDLE]}
        kept = {k: v for k, v in before.metadata.annotations.items() if k in secret_annotations.LEAF_ANNOTATIONS}
        await self._write(name, before, data, {**kept, secret_annotations.TRUST_REVISION: str(_state(ca).trust)})

    def _created_ca(self) -> Secret | None:
        """Return the CA that the previous call created, unless it has changed since."""
        observed = self._world.store(SECRET).get(self._key.namespace, self._desired.ca_secret)
        return None if observed is None or self._world.secrets is None else self._world.secrets.take(observed.metadata)

    async def _read_ca(self) -> Secret:
        name = self._desired.ca_secret
        found = await self._read(name)
        if found is None or not {CERTIFICATE, PRIVATE_KEY, CA_BUNDLE} <= found.data.keys():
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
        if before is None and name == self._desired.ca_secret and self._world.secrets is not None:
            self._world.secrets.keep(response)
        self._world.remember(SECRET, response)


def _key_pair(ca: Secret) -> KeyPair:
    return KeyPair(ca.data[CERTIFICATE], ca.data[PRIVATE_KEY])


def _signer(ca: Secret, call: IssueCertificates, now: float) -> KeyPair:
    """Return the CA that the call names. The newest stands in for one that has expired or whose key is lost."""
    if call.by_newest and not call.signer:
        return _key_pair(ca)
    named = key_pairs(ca).get(call.signer or issuing_key_id(ca))
    return named if named is not None and now < parse_certificate(named.certificate).not_after else _key_pair(ca)


def _describe(newest: KeyPair, bundle: bytes, trust: int, rotation: str) -> ObservedCA:
    info = parse_certificate(newest.certificate)
    return ObservedCA(
        key_id=info.key_id,
        trusted=tuple(trusted.key_id for trusted in parse_chain(bundle)),
        trust=trust,
        not_before=info.not_before,
        not_after=info.not_after,
        rotation=rotation,
    )


def _state(ca: Secret) -> ObservedCA:
    observed = secret_annotations.parse_ca(ca.metadata.annotations)
    if observed is None:
        raise _conflict(ca.metadata.name)
    return observed


def _conflict(name: str) -> Conflict:
    return Conflict(409, "Changed", f"Secret {name} changed after it was observed")
