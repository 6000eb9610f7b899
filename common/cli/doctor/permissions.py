"""Asks the API server what the user or a ServiceAccount may do."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, NamedTuple

from common.cli.doctor.findings import join_first
from common.cli.doctor.survey import Unreadable, explain
from common.kube.errors import ApiError
from common.kube.resource import Resource

if TYPE_CHECKING:
    from common.cli.api import Api

AUTHORIZATION = "/apis/authorization.k8s.io/v1"
PARALLEL_REVIEWS = 8


class Permission(NamedTuple):
    """A kind of request."""

    verb: str
    resource: Resource
    subresource: str = ""


class Account(NamedTuple):
    """A ServiceAccount."""

    namespace: str
    name: str

    def __str__(self) -> str:
        return f"ServiceAccount {self.namespace}/{self.name}"


def permissions(verbs: str, *resources: Resource, subresource: str = "") -> list[Permission]:
    """Return each of the space-separated verbs on each resource."""
    return [Permission(verb, resource, subresource) for resource in resources for verb in verbs.split()]


def denied_permissions(
    api: Api, needed: Iterable[Permission], namespace: str | None, to: Account | None = None
) -> list[Permission]:
    """Return the permissions that an account, or else the user, lacks in a namespace or in all. Raises Unreadable."""

    def allowed(permission: Permission) -> bool:
        if to is None:
            return api.may(permission.verb, permission.resource, namespace, permission.subresource)
        return _review(api, permission, namespace, to)

    distinct = list(dict.fromkeys(needed))
    try:
        with ThreadPoolExecutor(PARALLEL_REVIEWS) as pool:
            return [p for p, granted in zip(distinct, pool.map(allowed, distinct), strict=True) if not granted]
    except ApiError as error:
        raise Unreadable(
            explain(error, f"review the permissions of {to or 'your user'} {describe_scope(namespace)}")
        ) from None


def _review(api: Api, permission: Permission, namespace: str | None, account: Account) -> bool:
    verb, resource, subresource = permission
    attributes = {"verb": verb, "group": resource.group, "resource": resource.plural, "subresource": subresource}
    spec = {
        "user": f"system:serviceaccount:{account.namespace}:{account.name}",
        # A review does not look up the groups of its user.
        "groups": ["system:serviceaccounts", f"system:serviceaccounts:{account.namespace}", "system:authenticated"],
        "resourceAttributes": {**attributes, "namespace": namespace or ""},
    }
    path = f"namespaces/{namespace}/localsubjectaccessreviews" if namespace else "subjectaccessreviews"
    return bool(api.json("POST", f"{AUTHORIZATION}/{path}", {"spec": spec})["status"]["allowed"])


def describe_permissions(missing: Iterable[Permission], limit: int = 4) -> str:
    """Return such as `list/watch pods, create jobs.batch`."""
    verbs = defaultdict[str, dict[str, None]](dict)
    for verb, resource, subresource in missing:
        verbs[f"{resource.qualified_name}/{subresource}".removesuffix("/")][verb] = None
    return join_first((f"{'/'.join(found)} {name}" for name, found in verbs.items()), limit)


def describe_scope(namespace: str | None) -> str:
    """Name the scope of a permission."""
    return f"in namespace {namespace}" if namespace else "cluster-wide"
