"""The tests' own pods run in namespaces that enforce the `restricted` Pod Security level."""

from __future__ import annotations

from typing import Any

CONTAINER = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}


def restricted(pod: dict[str, Any]) -> dict[str, Any]:
    """Return the pod spec with the settings that the level requires."""
    security = {"runAsNonRoot": True, "runAsUser": 65532, "seccompProfile": {"type": "RuntimeDefault"}}
    containers = {
        field: [{**container, "securityContext": CONTAINER} for container in pod[field]]
        for field in ("initContainers", "containers")
        if field in pod
    }
    return pod | containers | {"securityContext": security | pod.get("securityContext", {})}
