"""Turns the spec of an original into the template of another cluster. Pure.

Unlike the isolation of a copy, this lasts: not even a replacement can use the original's volumes or certificates.
The functions change plain values in place, and return the paths of what they have removed.
"""

from __future__ import annotations

from common.features.copies.spec import drop_fields, nested_mapping
from common.features.rehearsal.isolation import CLAIM_SOURCES
from common.features.rehearsal.pod_isolation import replace_shared_volumes
from common.json_types import JsonDict


def detach_fields(parent: JsonDict, path: str, *names: str) -> list[str]:
    """Remove fields of the mapping at a path."""
    return [f"{path}.{name}" for name in drop_fields(parent, *names)]


def detach_claim(claim_spec: JsonDict, path: str) -> list[str]:
    """Give a PVC a new, empty volume."""
    return detach_fields(claim_spec, path, *CLAIM_SOURCES)


def detach_volumes(pod_spec: JsonDict, path: str) -> list[str]:
    """Replace the volumes of a pod that the original writes to with empty ones."""
    before = [dict(volume) for volume in pod_spec.get("volumes") or ()]
    if not list(replace_shared_volumes(pod_spec)):
        return []
    return [f"{path}.volumes[{volume.get('name')}]" for volume in before if volume not in pod_spec["volumes"]]


def detach_certificates(spec: JsonDict, *secrets: str) -> list[str]:
    """Use a new CA in place of the user's certificates, which name the original and would prove its identity."""
    tls = nested_mapping(spec, "tls")
    if tls.get("mode") == "Secrets":
        tls["mode"] = "Own"
        return detach_fields(tls, "spec.tls", *secrets)
    return []
