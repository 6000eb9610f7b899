"""Rejects an edit that Kubernetes cannot make to the load balancer class or the IP families of a Service.

If it were accepted, each apply of the Service would fail, including one that selects a new leader.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from common.control.errors.remedies import describe_invalid_object
from common.control.plan import Apply, Reason, Step
from common.kube.client import Client
from common.kube.errors import Forbidden, Invalid
from common.kube.resource import SERVICE

_FIELDS = re.compile(r"spec\.(loadBalancerClass|ipFamilies|ipFamilyPolicy|clusterIPs)\b")


def service_rejection(error: Invalid) -> Reason | None:
    """Return the reason for rejecting the edit, if the API server's error is about one of these fields."""
    if not _FIELDS.search(error.message):
        return None
    return Reason("InvalidSpec", describe_invalid_object(SERVICE.kind, error.message))


async def rejected_service(client: Client, steps: Iterable[Step], field_manager: str) -> tuple[str, Reason] | None:
    """Dry-run the Services, and return the name of one that is rejected. The real apply reports other denials."""
    for step in steps:
        if not isinstance(step.action, Apply) or step.action.object["kind"] != SERVICE.kind:
            continue
        try:
            await client.apply(step.action.object, field_manager, dry_run=True)
        except Forbidden:
            continue
        except Invalid as error:
            if (reason := service_rejection(error)) is not None:
                return step.action.object["metadata"]["name"], reason
    return None
