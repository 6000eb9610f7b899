"""The keystore: there before the first node, and with the keys that snapshots need."""

from __future__ import annotations

from common.control.plan import Plan, Reason, Step
from es_operator.keystore.calls import KeepKeys, MoveKeys
from es_operator.keystore.file import format_of
from es_operator.keystore.s3_plugin import keys_withheld
from es_operator.observation import Observation

AT_ONCE = 0.1  # seconds; what the operator wrote itself brings no look


def plain_text_step(seen: Observation) -> Step | None:
    """Keys that an old resource holds in plain text go into a Secret, after each edit; a condition warns of them."""
    if seen.keys_to_move is None:
        return None
    return Step(MoveKeys(seen.keys_to_move), "S3 keys of the resource go into a Secret", alone=True)


def secure_settings_first(seen: Observation) -> Plan | None:
    """Nodes read most secure settings only as they start, so their template has a digest of them.

    That is known once the keystore is written: a template that was applied before would cost each node a restart more.
    Source: Elasticsearch, "Secure settings": reloadable secure settings.
    """
    read = seen.keystore.settings.secrets if seen.keystore is not None else ()
    if seen.around.offline or read == seen.around.secure_settings:
        return None
    why = "secure settings go into the nodes' keystore"
    return Plan((Step(_keep_keys(seen), why),), reasons=(Reason("SecureSettingsChanged", why),), look_again=AT_ONCE)


def keystore_step(seen: Observation) -> Step | None:
    """Write it anew when a Secret's keys changed, or when nodes of another version want another format.

    A node that finds no keystore when it starts writes one of its own, and would never read ours: so it is there from
    the beginning, also without any keys.
    """
    call, known = _keep_keys(seen), seen.keystore
    if known is not None:
        origins = known.origins
        if call.remove_s3_keys and any(origin.client for origin in origins.values()):
            return Step(call, "Removing the S3 keys from the keystore: a node lacks the plugin repository-s3")
        unread = [n for n in call.secrets if n not in origins or origins[n].version != seen.s3_secrets[n]]
        if not unread and known.formats.issuperset(call.formats):
            return None
    why = "keys for snapshots go into the nodes' keystore" if call.secrets else "nodes get a keystore"
    return Step(call, why, alone=True)


def _keep_keys(seen: Observation) -> KeepKeys:
    record = seen.surviving_record
    versions = [v for v in (seen.version, record.version if record else None) if v is not None]
    formats = tuple(sorted({format_of(version) for version in versions}))
    if keys_withheld(seen) is not None:
        return KeepKeys((), formats, remove_s3_keys=True)
    return KeepKeys(tuple(sorted(seen.s3_secrets)), formats)
