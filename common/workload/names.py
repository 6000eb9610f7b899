"""The labels of owned objects, and validation of resource names."""

from __future__ import annotations

import re

from common.keys import label_keys
from common.resources.kind import InvalidResource

MANAGED_BY_LABEL = "app.kubernetes.io/managed-by"
INSTANCE_LABEL = "app.kubernetes.io/instance"
APPLICATION_LABEL = "app.kubernetes.io/name"
KIND_LABEL = label_keys.KIND
BACKUP_VOLUME_PREFIX = "backup-"
"""Starts the name that a backup PVC has among the volumes of a pod."""

MAX_NAME_LENGTH = 52
"""The pod label controller-revision-hash is the StatefulSet's name plus 11 characters, and is limited to 63. The API
server accepts a longer name, but no pod is ever created (kubernetes/kubernetes #64023).
"""
_SERVICE_NAME = re.compile(r"[a-z]([-a-z0-9]*[a-z0-9])?")


def standard_labels(operator: str, application: str, kind_key: str, instance: str) -> dict[str, str]:
    """Return the labels of an owned object, from which its owner's key can be derived."""
    return {**selector_labels(application, kind_key, instance), MANAGED_BY_LABEL: operator}


def selector_labels(application: str, kind_key: str, instance: str) -> dict[str, str]:
    """Return the subset of the labels that selectors use. Selectors are immutable, so these must never change."""
    return {APPLICATION_LABEL: application, INSTANCE_LABEL: instance, KIND_LABEL: kind_key}


def check_name(name: str, max_length: int = MAX_NAME_LENGTH) -> None:
    """Reject a resource name that its Services and pods cannot use, such as `3.etcd`, which the API server accepts.

    A caller that adds a suffix to its object names passes a smaller `max_length`.
    """
    if len(name) > max_length:
        raise InvalidResource(
            "NameTooLong",
            f"metadata.name has {len(name)} characters, but pod labels limit it to {max_length}. Recreate the "
            "resource with a shorter name.",
            field="metadata.name",
        )
    if not _SERVICE_NAME.fullmatch(name):
        raise InvalidResource(
            "NameNotUsable",
            f"metadata.name {name!r} is not a valid Service name. Recreate the resource with a name that starts "
            "with a letter and has only lowercase letters, digits and '-', such as db-1.",
            field="metadata.name",
        )
