"""Recognizes a copy: a cluster that has the data of another one, and must not be taken for it. Pure."""

from __future__ import annotations

from common.keys import core_keys, user_keys
from common.kube.objects import ObjectMeta
from common.workload.rehearsal_copy import is_rehearsal_copy

COPY_OF = user_keys.COPY_OF
"""On a cluster, it makes that a copy. On a generated object, it says that the object was made for a copy."""
HIDDEN_LABELS = core_keys.COPY_HIDDEN_LABELS


def original_of(cluster: ObjectMeta) -> str:
    """Return the name of the cluster that this one is a lasting copy of, or an empty string."""
    return cluster.annotations.get(COPY_OF, "")


def is_copy(cluster: ObjectMeta) -> bool:
    """Whether a cluster must stay isolated from its original, as the copy of a restore or of a rehearsal.

    Only the annotation makes a restored cluster a copy, so one that is in production without it stays there.
    """
    return bool(original_of(cluster)) or is_rehearsal_copy(cluster)


def hidden_labels(copy: ObjectMeta) -> list[str]:
    """Return the keys of the user's labels by which a Service or a disruption budget would select a copy's pods."""
    return [key for key in copy.annotations.get(HIDDEN_LABELS, "").split(",") if key]
