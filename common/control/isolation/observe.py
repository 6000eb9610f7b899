"""Reads the NetworkPolicies of a namespace, and the Services that isolated pods connect to.

No watch is needed, so an operator that lacks the permissions still starts.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import partial

from msgspec.structs import replace

from common.control.plan import Manifest
from common.json_types import JsonDict
from common.kube.errors import Forbidden, Invalid, NotFound
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import RawObject
from common.kube.ownership import may_delete
from common.kube.resource import NETWORK_POLICY, SERVICE
from common.workload.manifests import json_digest
from common.workload.network.egress import Endpoint, Opening
from common.workload.network.policies import Policy, parse_policy, pods_in
from common.workload.payload import decode_spec

RBAC_REMEDY = (
    "The operator needs get, list, create, patch and delete on networkpolicies, as in the RBAC rules of this release"
)
_RBAC_DENIAL = re.compile(r"cannot (\w+ resource |set blockOwnerDeletion |set an ownerRef )")
_QUALIFIED_SERVICE = re.compile(r"(?:[^.]+\.)?(?P<name>[^.]+)\.(?P<namespace>[^.]+)\.svc(?:\..*)?")
_SHORT_SERVICE = re.compile(r"(?P<name>[a-z][^.:]*)(?:\.(?P<namespace>[^.]+))?")


async def live_policies(lookup: Lookup, namespace: str) -> list[Policy] | None:
    """Return the NetworkPolicies of a namespace, or None if they may not be listed."""
    try:
        found = await lookup.live_list(NETWORK_POLICY, namespace, RawObject)
    except Forbidden, NotFound:
        return None
    return [_parse(one) for one in found]


async def recent_policies(lookup: Lookup, namespace: str) -> list[Policy] | None:
    """Like `live_policies`, but the result may be some seconds old."""
    return await lookup.derived(NETWORK_POLICY, namespace, "all policies", partial(live_policies, lookup, namespace))


def _parse(found: RawObject) -> Policy:
    meta = found.metadata
    owner_uid = "" if meta.controller is None else meta.controller.uid
    policy = parse_policy(meta.name, decode_spec(found, JsonDict))
    return replace(policy, uid=meta.uid, owner_uid=owner_uid, is_generated=may_delete(meta))


async def why_denied(lookup: Lookup, policy: Manifest, operator: str, *, is_preview: bool) -> str:
    """Return why the API server would reject a NetworkPolicy, or an empty string.

    A preview has the rights of its user, so a lack of them says nothing about the operator. An admission policy does.
    """

    async def dry_run() -> str:
        try:
            await lookup.dry_run(policy, operator)
        except (Forbidden, Invalid) as error:
            lacks_rights = isinstance(error, Forbidden) and _RBAC_DENIAL.search(error.message) is not None
            return "" if is_preview and lacks_rights else error.message
        return ""

    key = f"dry run {json_digest(policy)}"
    return await lookup.derived(NETWORK_POLICY, policy["metadata"]["namespace"], key, dry_run)


async def service_openings(lookup: Lookup, namespace: str, endpoints: Iterable[Endpoint]) -> dict[Endpoint, Opening]:
    """Return the opening for each endpoint that is a Service. A policy sees only the pod and port behind it."""
    found = {endpoint: await _service_opening(lookup, namespace, endpoint) for endpoint in sorted(endpoints)}
    return {endpoint: opening for endpoint, opening in found.items() if opening is not None}


async def _service_opening(lookup: Lookup, own_namespace: str, endpoint: Endpoint) -> Opening | None:
    qualified = _QUALIFIED_SERVICE.fullmatch(endpoint.host)
    host = qualified or _SHORT_SERVICE.fullmatch(endpoint.host)
    if host is None:
        return None
    name = host["name"]
    namespace = host["namespace"] or own_namespace
    try:
        read = partial(lookup.live, SERVICE, namespace, name, JsonDict)
        service = await lookup.derived(SERVICE, namespace, f"endpoint {name}", read)
    except LookupForbidden:
        description = f"all pods of namespace {namespace}, because the operator may not read Service {name} there"
        return Opening(description, [pods_in(namespace)], None) if qualified else None
    if service is None:  # it may be created along with the cluster
        description = f"port {endpoint.port} of the pods of namespace {namespace}"
        return Opening(description, [pods_in(namespace)], endpoint.port) if qualified else None
    spec = service["spec"]
    if not spec.get("selector") or spec.get("type") == "ExternalName":
        return None
    translated = () if spec.get("clusterIP") == "None" else spec.get("ports") or ()
    port = next((one.get("targetPort") for one in translated if one["port"] == endpoint.port), None) or endpoint.port
    return Opening(f"Service {namespace}/{name}", [pods_in(namespace, spec["selector"])], port)
