"""Predicts whether an edit takes away the root key of a class's backups.

A namespace keeps the keys that were derived from it, so only a recovery would show the loss.
"""

import msgspec

from common.cli.features.forecast import Edit
from common.cli.features.values import value
from common.cli.preview.dry_run import Outcome
from common.control.operator import World
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.schedules.observe_keys import encryption_keys
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.backups.platform_secrets import Purpose
from common.keys import class_keys
from common.kube.errors import Forbidden
from common.kube.objects import Secret
from common.kube.resource import SECRET
from common.kube.secrets import decode_secret, read_secret
from common.resources.kind import CustomResource
from common.workload.installation import installation_namespace

_EFFECT = "the earlier backups of a lost namespace cannot be decrypted"
_EARLIER_KEY = "It drops an earlier root key. Backups that still need that key would be lost with their namespace."


def secret_forecast(outcome: Outcome) -> Forecast:
    """Return the effect of new values in a root key's Secret. Its label decides, as backups outlive a revision."""
    purpose = value(outcome.before, str, "metadata", "labels", class_keys.CLASS_SECRET)
    if outcome.resource != SECRET or purpose != Purpose.ENCRYPTION:
        return Forecast()
    old, new = (encryption_keys(decode_secret(msgspec.json.encode(one))) for one in (outcome.before, outcome.after))
    if old.current and old.current not in new.decrypting:
        why = f"It replaces the root key of a class, so {_EFFECT}. Keep the previous key in it under another name"
        return Forecast(data_loss=(DataLoss(SECRET.kind, outcome.name, why),))
    return Forecast(messages=() if old.decrypting <= new.decrypting else (_EARLIER_KEY,))


async def class_forecast(edit: Edit) -> Forecast:
    """Return the effect of another root key in a class, or in the class that a cluster changes to."""
    before = edit.before.resource(edit.key)
    after = edit.after.resource(edit.key)
    if before is None or after is None or None in (before.spec, after.spec):
        return Forecast()
    old = _root_key(before)
    new = _root_key(after)
    if old in ("", new):
        return Forecast()
    if not after.kind.is_class and (not new or _class_name(before) == _class_name(after)):
        return Forecast()  # `lost_keys` reports the former, and the preview of the class the latter

    def loss(cause: str, remedy: str) -> Forecast:
        why = f"{cause}, so {_EFFECT}. {remedy}"
        return Forecast(data_loss=(DataLoss(after.kind.resource.kind, edit.key.name, why),))

    if not new:
        return loss(f"It no longer names the root key in Secret {old}", "Keep clientEncryption")
    unknown = f"It is not known whether Secret {new} has the root keys in Secret {old}"
    namespace = installation_namespace(before.metadata.annotations, before.metadata.uid)
    if not namespace:
        return Forecast(unknown=(f"{unknown}, because no operator has recorded its namespace.",))
    try:
        needed = await _read(edit.before, namespace, old)
        offered = await _read(edit.after, namespace, new)
    except Forbidden:
        return Forecast(unknown=(f"{unknown}, because you may not read Secrets in namespace {namespace}.",))
    available = frozenset() if offered is None else encryption_keys(offered).decrypting
    if needed is None or encryption_keys(needed).decrypting <= available:
        return Forecast()
    problem = "does not exist" if offered is None else "lacks a root key"
    return loss(f"Secret {namespace}/{new} {problem}", f"Give it the keys of Secret {old}, under any names")


def _root_key(resource: CustomResource) -> str:
    """Return the name of the Secret that a class names, or that a cluster has taken from its class."""
    source = resource.spec if resource.kind.is_class else recorded_grant(resource)
    encryption = source and source.backups and source.backups.client_encryption
    return encryption.secret_name if encryption else ""


def _class_name(cluster: CustomResource) -> str:
    return cluster.class_record.name if cluster.class_record else ""


async def _read(world: World, namespace: str, name: str) -> Secret | None:
    return None if world.lookup is None else await read_secret(world.lookup.client, namespace, name)
