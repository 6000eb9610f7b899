"""Decides when secure settings are given up because a node does not know one of them, and when they are tried again.

While they are in the pod templates, every pod that is recreated, as after a machine fails, would stay down.
"""

from __future__ import annotations

from common.sdk import Reason
from common.sdk.workload import json_digest
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import KeystoreState, RefusedSettings, SecureSettingsState

_UNKNOWN_SETTING_ERROR = "unknown secure setting ["


def find_refusal(observed: Observation) -> RefusedSettings | None:
    """Return the refusal if an up-to-date pod exits on an unknown secure setting while another runs on earlier ones."""
    settings = _settings(observed)
    current = (p for p in observed.pods if p.keystore_suffix == settings.suffix and observed.template_version(p))
    failed = next((pod for pod in current if _UNKNOWN_SETTING_ERROR in pod.exit_error), None)
    running = next((pod for pod in observed.pods if pod.ready and pod.keystore_suffix in settings.previous), None)
    if failed is None or running is None or settings.refused is not None:
        return None
    return RefusedSettings(
        error=f"{failed.name} did not start: {failed.exit_error}",
        software=_software(observed),
        earlier_digest=settings.digest_of(running.keystore_suffix),
    )


def may_retry(observed: Observation) -> bool:
    """Whether the templates have another image or plugin than those that refused the settings."""
    refused = _settings(observed).refused
    return refused is not None and bool(observed.workloads) and refused.software != _software(observed)


def refusal_reason(observed: Observation) -> Reason | None:
    """Report that the nodes run on other secure settings than the spec names."""
    if (refused := _settings(observed).refused) is None:
        return None
    return Reason(
        "SettingRefused",
        f"The nodes keep their previous secure settings, because {refused.error.rstrip('.')}. Correct the Secrets in "
        "spec.secureSettings, or add the plugin that has this setting.",
    )


def _settings(observed: Observation) -> SecureSettingsState:
    return (observed.keystore or KeystoreState()).settings


def _software(observed: Observation) -> str:
    return json_digest(sorted({(workload.image, workload.plugins) for workload in observed.workloads}))
