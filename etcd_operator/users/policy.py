"""Which permissions an EtcdUser may ask for."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from common.sdk import CustomResource, Reason
from common.sdk.users import UserPolicy
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, v1, v1_user
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1_security import EtcdAllowedNamespace, Permission
from etcd_operator.api.v1_user import EtcdUserSpec
from etcd_operator.auth.observation import ALL_KEYS, Grant, to_grant
from etcd_operator.workload.names import APPLICATION

MAX_KEY_BYTES = 512
"""etcd decodes the permissions of all users after each change to any of them, while it applies no write."""
_AFTER_ALL_KEYS = b"\xff"
"""Sorts after every key in a spec, because UTF-8 has no such byte."""


def permission_problem(permission: Permission) -> str:
    """Return why a permission does not describe a key range, or an empty string."""
    if permission.prefix and permission.range_end:
        return "set rangeEnd or prefix, not both"
    if to_grant(permission).is_empty:
        return "set a key, and make any rangeEnd sort after it"
    return ""


def is_covered(permission: Permission, limits: Iterable[Permission]) -> bool:
    """Whether the limits together allow this access to every key of the permission. An invalid limit allows nothing."""
    requested = to_grant(permission)
    allowed = [to_grant(limit) for limit in limits if not permission_problem(limit)]
    accesses = ("READ", "WRITE") if requested.access == "READWRITE" else (requested.access,)
    return all(
        contains([grant for grant in allowed if grant.access in (access, "READWRITE")], requested)
        for access in accesses
    )


def contains(allowed: Iterable[Grant], requested: Grant) -> bool:
    """Whether the allowed ranges together have every key of the requested one."""
    first_uncovered = requested.key
    for grant in sorted(allowed):
        if grant.key <= first_uncovered:
            first_uncovered = max(first_uncovered, _exclusive_end(grant))
    return first_uncovered >= _exclusive_end(requested)


def _exclusive_end(grant: Grant) -> bytes:
    if grant.end == ALL_KEYS:
        return _AFTER_ALL_KEYS
    return grant.end or grant.key + b"\0"


def _allowed_namespaces(cluster: CustomResource) -> Sequence[EtcdAllowedNamespace]:
    spec = spec_of(cluster)
    return () if spec is None or spec.auth is None else spec.auth.allowed_namespaces


def _validate(spec: EtcdUserSpec, cluster: CustomResource | None) -> Reason | None:
    for index, permission in enumerate(spec.permissions):
        field = f"spec.permissions[{index}]"
        if problem := permission_problem(permission):
            return Reason("InvalidPermission", f"{field}: {problem}", field)
        grant = to_grant(permission)
        if max(len(grant.key), len(grant.end)) > MAX_KEY_BYTES:
            return Reason("InvalidPermission", f"{field}: shorten key and rangeEnd to {MAX_KEY_BYTES} bytes", field)
    return None


def _excess(spec: EtcdUserSpec, allowed: EtcdAllowedNamespace) -> str:
    for index, permission in enumerate(spec.permissions):
        if not is_covered(permission, allowed.permissions):
            return f"spec.permissions[{index}]"
    return ""


USER_POLICY: UserPolicy[EtcdUserSpec, EtcdAllowedNamespace] = UserPolicy(
    application=APPLICATION,
    kind=v1_user.KIND,
    cluster_kinds=(v1.KIND, coreos_v1beta2.KIND, coreos_v1beta1.KIND),
    allowed_namespaces=_allowed_namespaces,
    validate=_validate,
    excess=_excess,
    has_password=lambda spec: spec.has_password,
)
