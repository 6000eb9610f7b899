"""Decides when the keystore is written, and whether it may hold S3 keys.

A node without repository-s3 exits at startup with "unknown secure setting", and a running one does not notice the keys.
So they are written only after every node has reported the plugin. Only the nodes know what their image contains.
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Destination, Plan, Reason, Step
from common.sdk.backups import pending_plan
from common.sdk.storage import has_key_pair
from es_operator.cluster.calls import CopyLegacyCredentials, WriteKeystore
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import KeystoreState
from es_operator.keystore import refused_settings
from es_operator.keystore.objects import keystore_format
from es_operator.repositories.needs import has_keys
from es_operator.repositories.observation import (
    CLOUD_PLUGINS,
    RENEWED_CLIENT_SUFFIX,
    S3_PLUGIN,
    key_source,
    parse_key_source,
)
from es_operator.repositories.rules import PLUGIN_MISSING, PLUGIN_UNCONFIRMED, cloud_keys_blocker, plugin_advice

IMMEDIATE_REQUEUE_SECONDS = 0.1  # the operator's own writes do not trigger a reconcile
_UNKNOWN_S3_SETTING_ERROR = "unknown secure setting [s3.client."


def legacy_s3_secret_step(observed: Observation) -> Step | None:
    """Copy a legacy resource's plaintext S3 keys into a Secret after each edit. A condition warns about them."""
    if observed.keys_to_move is None:
        return None
    return Step(
        CopyLegacyCredentials(observed.keys_to_move), "Copying the resource's S3 keys into a Secret", alone=True
    )


def sync_secure_settings(observed: Observation) -> Plan | None:
    """Write changed secure settings to the keystore before any pod template is applied.

    Nodes read most of them only at startup, so the template holds their digest. Applying it before the digest is known
    would restart each node twice. Source: Elasticsearch, "Secure settings", on reloadable settings.
    """
    read = observed.keystore.settings.secrets if observed.keystore is not None else ()
    if observed.environment.offline:
        return None
    why = "Writing the secure settings to the keystore"
    if read != observed.environment.secure_settings:
        call = _keystore_call(observed)
    elif refused_settings.may_retry(observed):
        call = replace(_keystore_call(observed), retry_settings=True)
    elif (refused := refused_settings.find_refusal(observed)) is not None:
        call = replace(_keystore_call(observed), refused_settings=refused)
        why = f"Returning to the previous secure settings: {refused.error}"
    else:
        return None
    return Plan(
        (Step(call, why),),
        reasons=(Reason("SecureSettingsChanged", why),),
        requeue_after=IMMEDIATE_REQUEUE_SECONDS,
    )


def keystore_step(observed: Observation) -> Step | None:
    """Rewrite the keystore when a Secret's keys change, or the pods need other files than it has.

    It is created even without keys, because a node that starts without one writes its own and never reads ours.
    """
    call = _keystore_call(observed)
    known = observed.keystore
    if known is not None:
        origins = known.origins
        if call.remove_s3_keys and has_keys(observed, "s3"):
            return Step(call, "Removing the S3 keys from the keystore: a node lacks the repository-s3 plugin")
        if call.remove_cloud_keys:
            plugins = " and ".join(CLOUD_PLUGINS[provider] for provider in call.remove_cloud_keys)
            return Step(call, f"Removing keys from the keystore: a node cannot start with them without {plugins}")
        unread = [n for n in call.secrets if n not in origins or origins[n].version != observed.s3_secrets[n]]
        # Earlier releases did not read AWS's key names.
        keys = observed.snapshots.secret_keys
        unread += [n for n in call.secrets if n in origins and origins[n].complaint and has_key_pair(keys.get(n, ()))]
        if not unread and known.formats.issuperset(call.formats) and call.previous_settings is None:
            return None
    why = "Writing the snapshot credentials to the keystore" if call.secrets else "Writing the keystore"
    return Step(call, why, alone=True)


def renew_credentials_while_halted(observed: Observation) -> Plan | None:
    """Pass on the renewed credentials of a class during a pause or a rejected spec, or the snapshots would stop."""
    origins = observed.keystore.origins if observed.keystore is not None else {}
    renewed = (name for name, origin in origins.items() if origin.client.endswith(RENEWED_CLIENT_SUFFIX))
    if not any(name in observed.s3_secrets and observed.s3_secrets[name] != origins[name].version for name in renewed):
        return None
    return Plan((Step(WriteKeystore((), (), keep_settings=True), "Writing the renewed credentials to the keystore"),))


def _keystore_call(observed: Observation) -> WriteKeystore:
    record = observed.surviving_record
    versions = (observed.version, record.version if record else None, *(w.version for w in observed.workloads))
    formats = tuple(sorted({keystore_format(version) for version in versions if version is not None}))
    blocked = [provider for provider in CLOUD_PLUGINS if cloud_keys_blocker(observed, provider) is not None]
    removed = tuple(provider for provider in blocked if has_keys(observed, provider))
    blocked += ["s3"] if s3_keys_blocker(observed) is not None else []
    sources = (source for source in sorted(observed.s3_secrets) if parse_key_source(source).provider not in blocked)
    return WriteKeystore(
        tuple(sources),
        formats,
        remove_s3_keys="s3" in blocked,
        remove_cloud_keys=removed,
        previous_settings=_changed_previous_settings(observed),
    )


def _changed_previous_settings(observed: Observation) -> tuple[str, ...] | None:
    """Return the earlier secure settings that a pod or template mounts, unless the keystore has exactly those."""
    settings = (observed.keystore or KeystoreState()).settings
    mounted = {pod.keystore_suffix for pod in observed.pods} | {w.keystore_suffix for w in observed.workloads}
    previous = mounted - {settings.suffix}
    return None if previous == settings.previous else tuple(sorted(previous))


def s3_plugin_is_bundled(observed: Observation) -> bool:
    """Whether every version that runs or may start has the plugin built in."""
    versions = (
        observed.version,
        observed.newest_started_version,
        *observed.running_versions,
        *(w.version for w in observed.workloads),
    )
    behind = (pod.version for pod in observed.stale_pods)
    return all(version.bundles_s3 for version in (*versions, *behind) if version is not None)


def s3_keys_blocker(observed: Observation) -> Reason | None:
    """Return why the keystore must not hold S3 keys, if any. Existing keys stay until a node lacks the plugin."""
    if s3_plugin_is_bundled(observed):
        return None
    reported = observed.cluster.s3_plugin if observed.cluster is not None else {}
    lacking = [name for name, installed in sorted(reported.items()) if not installed]
    lacking += [pod.name for pod in observed.pods if _UNKNOWN_S3_SETTING_ERROR in pod.exit_error]
    if lacking:
        return Reason(
            PLUGIN_MISSING,
            f"{lacking[0]} does not have the plugin {S3_PLUGIN}, which snapshots need. "
            f"{plugin_advice(observed, lacking[0])}",
        )
    confirmed = bool(reported) and not observed.missing and all(pod.name in reported for pod in observed.pods)
    if confirmed or has_keys(observed, "s3"):
        return None
    return Reason(
        PLUGIN_UNCONFIRMED,
        f"S3 keys are added once every node has joined and has the plugin {S3_PLUGIN}. {plugin_advice(observed)}",
    )


def await_repository_keys(
    keystore: KeystoreState | None, destination: Destination, withheld: Reason | None = None
) -> Plan | None:
    """Wait until the keystore has the destination's keys. Return None once it does."""
    secret = key_source(destination)
    if keystore is None:
        return pending_plan("ClusterStarts", "The cluster has no keystore yet")
    if secret is None or keystore.client(secret) is not None:
        return None
    origin = keystore.origins.get(secret)
    if origin is not None:
        return pending_plan("SecretIncomplete", origin.complaint)
    if destination.provider != "s3":
        return pending_plan("KeysMissing", "Waiting for the cluster to add the destination's keys to its keystore")
    if withheld is not None:
        return pending_plan(withheld.code, withheld.message)
    step = Step(WriteKeystore((secret,), ()), "Writing the snapshot credentials to the keystore")
    return pending_plan("KeysMissing", f"Adding the keys in Secret {secret} to the keystore", step)
