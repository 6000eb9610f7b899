"""Whether the nodes can start with S3 keys in their keystore. Pure.

A node without repository-s3 exits at startup with "unknown secure setting", and a running one does not notice the keys.
So they are written only after every node has reported the plugin. Only the nodes know what their image contains.
"""

from __future__ import annotations

from common.control.plan import Reason
from es_operator.observation import Observation

PLUGIN = "repository-s3"
MISSING, UNCONFIRMED = "PluginMissing", "PluginUnconfirmed"
_UNKNOWN_KEYS = "unknown secure setting [s3.client."


def is_bundled(seen: Observation) -> bool:
    """Whether every version that runs or may start has the plugin built in."""
    versions = (seen.version, seen.started_on, *seen.runs, *(w.version for w in seen.workloads))
    behind = (pod.version for pod in seen.behind)
    return all(version.bundles_s3 for version in (*versions, *behind) if version is not None)


def keys_withheld(seen: Observation) -> Reason | None:
    """Why the keystore must hold no S3 keys; None if it may. Keys that it has stay until a node lacks the plugin."""
    if is_bundled(seen):
        return None
    reported = seen.cluster.s3_plugin if seen.cluster is not None else {}
    lacking = [name for name, installed in sorted(reported.items()) if not installed]
    lacking += [pod.name for pod in seen.pods if _UNKNOWN_KEYS in pod.said]
    if lacking:
        return Reason(
            MISSING, f"{lacking[0]} does not have the plugin {PLUGIN} and would not start with S3 keys. {_fix(seen)}"
        )
    has_keys = seen.keystore is not None and any(origin.client for origin in seen.keystore.origins.values())
    confirmed = bool(reported) and not seen.missing and all(pod.name in reported for pod in seen.pods)
    if has_keys or confirmed:
        return None
    return Reason(
        UNCONFIRMED, f"S3 keys are added once every node has joined and has the plugin {PLUGIN}. {_fix(seen)}"
    )


def _fix(seen: Observation) -> str:
    if seen.layout.role_label:
        return "Set elastic-search-image to an image that contains it."
    if PLUGIN in seen.hub.plugins:
        return "Each pod installs it when it starts."
    return "Add it to spec.plugins, unless spec.image contains it."
