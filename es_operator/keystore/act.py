"""Writes the keystore Secret and the Secret for legacy S3 keys. Both writes are idempotent."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping

import msgspec
from msgspec.structs import replace

from common.sdk import SECRET, Client, Conflict, CustomResource, JsonDict, Key, Secret, World
from common.sdk.classes import is_withdrawn
from common.sdk.control import write_object
from common.sdk.kube import annotate_pod, read_secret, write_secret
from common.sdk.resources import class_keys
from common.sdk.workload import encode_data, object_metadata, owner_reference, secret_object
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.enterprises_v1_types import ClusterSpec
from es_operator.cluster import state
from es_operator.cluster.calls import CopyLegacyCredentials, WriteKeystore
from es_operator.cluster.observe_cache import node_pods
from es_operator.keystore.act_file import SEED_ENTRY, decode_keystore, encode_keystore, new_seed
from es_operator.keystore.act_repository_keys import client_settings
from es_operator.keystore.objects import (
    KEYS_GENERATION_ANNOTATION,
    client_credentials,
    client_entries,
    client_name,
    keystore_file_name,
    secure_settings_entries,
)
from es_operator.repositories.observation import DEFAULT_CLIENT, RENEWED_CLIENT_SUFFIX, parse_key_source
from es_operator.workload.names import OPERATOR, cluster_labels, layout_of

ENTRIES_KEY = "entries.json"
"""The Secret key that lists the keystore's entries, so that the keystore files can be regenerated."""
SECRET_PROPAGATION_SECONDS = 1.0
"""The time for the kubelet to notice a changed Secret. Triggering a volume sync any earlier has no effect."""


async def write_keystore(call: WriteKeystore, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    """Write the keystore with the requested credentials and formats, based on a live read of the Secrets."""
    layout = layout_of(key, resource, resource.hub)
    # Skip the read for a new cluster: the create fails with a conflict if the Secret exists after all.
    cached = world.store(SECRET).get(key.namespace, layout.keystore)
    before = None if cached is None else await read_secret(client, key.namespace, layout.keystore)
    if before is not None and (owner := before.metadata.controller) is not None and owner.uid != resource.metadata.uid:
        raise Conflict(409, "Changed", f"Secret {layout.keystore} of a deleted cluster has not been removed yet")
    known = state.decode_keystore_state(before.metadata.annotations) if before is not None else state.KeystoreState()
    stored = stored_entries(before)
    named = ((name, parse_key_source(name)) for name in {*known.origins, *call.secrets})
    sources = {
        name: await read_secret(client, key.namespace, source.secret) if source.secret else None
        for name, source in named
        if source.provider not in call.removed_providers
    }
    origins, desired = _desired_entries(stored, known, sources)
    own, settings = None, known.settings
    if not call.keep_settings:
        given = [await _require_secret(client, key.namespace, name) for name in resource.hub.secure_settings]
        own, settings = secure_settings_entries(given, stored[SEED_ENTRY])
        refused = None if call.retry_settings else call.refused_settings or known.settings.refused
        if refused is not None and settings.secrets == known.settings.secrets:
            settings = replace(settings, digest=refused.earlier_digest, refused=refused)
    if call.previous_settings is not None:
        known = replace(known, settings=replace(known.settings, previous=frozenset(call.previous_settings)))
    requested = replace(known.with_settings(settings), formats=known.formats | set(call.formats), origins=origins)
    program = DISTRIBUTIONS[resource.hub.distribution].program
    data = await asyncio.to_thread(_keystore_files, before, requested, own, desired, program)
    data[ENTRIES_KEY] = msgspec.json.encode(desired)
    manifest = _secret_manifest(key, resource, layout.keystore, state.encode_keystore_state(requested), data)
    world.remember(SECRET, await write_secret(client, manifest, OPERATOR, before))
    if before is not None and desired != stored:
        await asyncio.sleep(SECRET_PROPAGATION_SECONDS)
        await _trigger_volume_sync(key, world, client, str(sorted(o.client for o in origins.values())))


def _keystore_files(
    before: Secret | None,
    requested: state.KeystoreState,
    current_settings: Mapping[str, bytes] | None,
    operator_entries: Mapping[str, str],
    program: str,
) -> dict[str, bytes]:
    """Return a file for each format and each revision of the secure settings. An unchanged file keeps its bytes.

    Earlier settings exist only in their files, so the current ones take their place if those are lost. Without
    `current_settings`, every file keeps the settings that it has.
    """
    existing = before.data if before is not None else {}
    stored = stored_entries(before)
    files = {}
    for suffix in {"", requested.settings.suffix, *requested.settings.previous}:
        names = {version: keystore_file_name(version, suffix) for version in requested.formats}
        decoded = {name: decode_keystore(existing.get(name, b"")) for name in names.values()}
        earlier = next(filter(None, decoded.values()), None)
        settings = current_settings or {}
        is_kept = current_settings is None or suffix in requested.settings.previous or requested.settings.refused
        if earlier is not None and is_kept:
            settings = {name: value for name, value in earlier.items() if name not in stored}
        entries = {**settings, **{name: value.encode() for name, value in operator_entries.items()}}
        for version, name in names.items():
            files[name] = existing[name] if decoded[name] == entries else encode_keystore(entries, version, program)
    return files


async def _require_secret(client: Client, namespace: str, name: str) -> Secret:
    """Read a Secret or raise Conflict, so that an accidental deletion removes no setting from the keystore."""
    found = await read_secret(client, namespace, name)
    if found is None:
        raise Conflict(409, "Changed", f"Secret {name} in spec.secureSettings does not exist")
    return found


def stored_entries(before: Secret | None) -> dict[str, str]:
    """Return the operator's entries in a keystore Secret, or only a new seed if there is none."""
    if before is not None and ENTRIES_KEY in before.data:
        return msgspec.json.decode(before.data[ENTRIES_KEY], type=dict[str, str])
    return {SEED_ENTRY: new_seed()}


def _desired_entries(
    stored: Mapping[str, str], known: state.KeystoreState, sources: Mapping[str, Secret | None]
) -> tuple[dict[str, state.KeyOrigin], dict[str, str]]:
    """Return the credential sources and the keystore entries, which include each Secret's previous credentials."""
    origins: dict[str, state.KeyOrigin] = {}
    desired = {SEED_ENTRY: stored[SEED_ENTRY]}
    for name, secret in sorted(sources.items()):
        source = parse_key_source(name)
        before = known.origins.get(name)
        if secret is None and source.secret:
            continue
        version = secret.metadata.resource_version if secret is not None else ""
        if isinstance(found := client_settings(source, secret.data if secret is not None else {}), str):
            origins[name] = state.KeyOrigin(version=version, complaint=found)
            continue
        if not found:
            client = DEFAULT_CLIENT
        elif secret is not None and class_keys.CREDENTIALS_EXPIRE in secret.metadata.annotations:
            client = client_name(name, {}, secret.metadata.uid) + RENEWED_CLIENT_SUFFIX
        elif before is not None and client_credentials(before.client, stored, source.provider) == found:
            client = before.client
        else:
            # A Job's client must survive the recreation of the cluster, which gets a new keystore.
            client = client_name(name, found, secret.metadata.uid if secret is not None else "")
        previous = "" if before is None else before.former if before.client == client else before.client
        if secret is not None and is_withdrawn(secret.data):
            previous = ""
        origins[name] = state.KeyOrigin(version=version, client=client, former=previous)
        desired |= client_entries(client, found, source.provider)
        if previous:
            earlier = client_credentials(previous, stored, source.provider)
            desired |= client_entries(previous, earlier, source.provider)
    return origins, desired


async def _trigger_volume_sync(key: Key, world: World, client: Client, revision: str) -> None:
    """Annotate the pods. The kubelet syncs Secret volumes once a minute, but immediately when a pod changes."""
    pods = [p.metadata for p in node_pods(key, world)]
    annotations = {state.KEYSTORE_ANNOTATION: revision}
    await asyncio.gather(*(annotate_pod(client, key.namespace, p.name, p.uid, annotations) for p in pods))


async def write_legacy_s3_secret(
    call: CopyLegacyCredentials, key: Key, resource: CustomResource[ClusterSpec], world: World, client: Client
) -> None:
    """Copy the plaintext S3 credentials of a legacy resource into a Secret."""
    keys = resource.spec.snapshot.repo_authentication
    data = {"access-key": keys.access_key.encode(), "secret-key": keys.secret_key.encode()}
    annotations = {KEYS_GENERATION_ANNOTATION: str(resource.metadata.generation)}
    await write_object(_secret_manifest(key, resource, call.secret, annotations, data), OPERATOR, world, client)


def _secret_manifest(
    key: Key, resource: CustomResource, name: str, annotations: Mapping[str, str], data: Mapping[str, bytes]
) -> JsonDict:
    labels = cluster_labels(key, layout_of(key, resource, resource.hub))
    owner = owner_reference(resource.kind.resource, resource.metadata)
    metadata = object_metadata(key.namespace, name, labels, owner, annotations)
    return secret_object(metadata, encode_data(dict(sorted(data.items()))))
