"""Which labels and annotations a user may put on generated objects. Pure.

Source: Kubernetes, "Labels and Selectors", and "Well-Known Labels, Annotations and Taints".
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from common.keys import PREFIX
from common.resources.fields import SUBDOMAIN_PATTERN
from common.workload.names import APPLICATION_LABEL, INSTANCE_LABEL, MANAGED_BY_LABEL

MAX_ANNOTATION_BYTES = 32 * 1024  # all annotations of an object share 256 KiB
MAX_PREFIX_LENGTH = 253
_NAME = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")

_OPERATOR = (APPLICATION_LABEL, INSTANCE_LABEL, MANAGED_BY_LABEL, "managed-by", PREFIX, "operator.prometheus.io/")
_CONTROLLERS = (
    "controller-revision-hash",
    "controller-uid",
    "job-name",
    "pod-template-hash",
    "service.kubernetes.io/headless",
    "apps.kubernetes.io/",
    "batch.kubernetes.io/",
    "cronjob.kubernetes.io/",
    "deployment.kubernetes.io/",
    "statefulset.kubernetes.io/",
    "pv.kubernetes.io/",
    "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/",
    "cert-manager.io/",
)
_DEPLOYMENT_TOOLS = (
    "kubectl.kubernetes.io/last-applied-configuration",
    "applyset.kubernetes.io/",
    "argocd.argoproj.io/",
    "config.k8s.io/",
    "fluxcd.io/",
    "helm.sh/",
    "kapp.k14s.io/",
)
_RESERVED = {
    **dict.fromkeys(_OPERATOR, "the operator sets it"),
    **dict.fromkeys(_CONTROLLERS, "another controller sets it"),
    **dict.fromkeys(_DEPLOYMENT_TOOLS, "a deployment tool could claim and prune the generated objects"),
}
"""Why each key is reserved. An entry that ends in a slash stands for a domain and its subdomains."""


def why_reserved(key: str) -> str:
    """Return why a user cannot set this key, or an empty string."""
    parts = key.rpartition("/")[0].split(".")
    domains = (f"{'.'.join(parts[start:])}/" for start in range(len(parts)))
    return next((_RESERVED[entry] for entry in (key, *domains) if entry in _RESERVED), "")


def check_labels(labels: Mapping[str, str]) -> None:
    """Raise ValueError for a label that is malformed or reserved."""
    for key, value in labels.items():
        _check_key("labels", key)
        if value and not _NAME.fullmatch(value):
            raise ValueError(
                f"labels[{key!r}] has an invalid value; use up to 63 letters, digits, '-', '_' or '.', with a letter "
                "or digit at each end, such as team-a"
            )


def check_annotations(annotations: Mapping[str, str]) -> None:
    """Raise ValueError for an annotation that is malformed or reserved, or if they are too large."""
    for key in annotations:
        _check_key("annotations", key)
    if sum(len(key) + len(value.encode()) for key, value in annotations.items()) > MAX_ANNOTATION_BYTES:
        raise ValueError(f"annotations exceed {MAX_ANNOTATION_BYTES // 1024} KiB in total; shorten them")


def _check_key(field: str, key: str) -> None:
    prefix, slash, name = key.rpartition("/")
    is_domain = len(prefix) <= MAX_PREFIX_LENGTH and re.match(SUBDOMAIN_PATTERN, prefix)
    if not _NAME.fullmatch(name) or (slash and not is_domain):
        raise ValueError(f"{field}[{key[:80]!r}] is not a valid key; use one such as team or example.com/team")
    if reason := why_reserved(key):
        raise ValueError(f"{field}[{key!r}] is reserved, because {reason}; remove it")
