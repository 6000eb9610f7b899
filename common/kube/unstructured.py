"""Objects of any kind, for which an operator has no projection."""

from __future__ import annotations

import msgspec

from common.json_types import JsonDict
from common.keys import label_keys
from common.kube.objects import RawObject

OWNER_NAMESPACE = label_keys.NAMESPACE
"""Label of a cluster-scoped object, which cannot have an owner reference to its namespaced resource."""


class Unstructured(RawObject, kw_only=True):
    """A whole object of any kind. Every field that a manifest sets is compared with it."""

    fields: JsonDict = msgspec.field(default_factory=dict)
    """The top-level fields except `metadata`, such as `spec` and `status`."""


def decode_unstructured(raw: msgspec.Raw | bytes) -> Unstructured:
    """Decode an object."""
    fields = {name: value for name, value in msgspec.json.decode(raw).items() if name != "metadata"}
    known = msgspec.structs.asdict(msgspec.json.decode(raw, type=RawObject))
    return Unstructured(**known, fields=fields)
