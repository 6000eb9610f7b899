"""Builders for an Alertmanager and the AlertmanagerConfigs that it selects."""

from __future__ import annotations

import base64
import gzip
from typing import Any

import yaml

from common.control.plan import Plan
from prom_operator.config.alertmanager.generate import read_config
from tests.support.prom.observations import Cluster, Manifest, alertmanager, find_applied

SELECTING: dict[str, Any] = {"alertmanagerConfigSelector": {}, "alertmanagerConfigNamespaceSelector": {}}
BASE_CONFIG = """\
route:
  receiver: everybody
receivers:
- name: everybody
"""


def cluster(*manifests: Manifest, own: str = BASE_CONFIG, **spec: Any) -> Cluster:
    """Build an Alertmanager `a` that selects everything and has the base configuration `own`."""
    made = Cluster(alertmanager(**{**SELECTING, **spec}), *manifests)
    made.secret("alertmanager-a", alertmanager_yaml=own)
    return made


def planned(*manifests: Manifest, own: str = BASE_CONFIG, **spec: Any) -> Plan:
    return cluster(*manifests, own=own, **spec).plan("a", kind="Alertmanager")


def config_text(plan: Plan) -> str:
    data = find_applied(plan, "Secret", "alertmanager-a-generated")["data"]["alertmanager.yaml.gz"]
    return gzip.decompress(base64.b64decode(data)).decode()


def configured(*manifests: Manifest, own: str = BASE_CONFIG, **spec: Any) -> dict[str, Any]:
    """Return the parsed configuration."""
    parsed = yaml.safe_load(config_text(planned(*manifests, own=own, **spec)))
    assert isinstance(parsed, dict)
    return parsed


def skipped_message(*manifests: Manifest, own: str = BASE_CONFIG, **spec: Any) -> str:
    """Return the reason and message for skipped AlertmanagerConfigs, or an empty string."""
    plan = planned(*manifests, own=own, **spec)
    condition = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    return "" if condition.status == "True" else f"{condition.reason}: {condition.message}"


def refusal(*manifests: Manifest, own: str = BASE_CONFIG, **spec: Any) -> str:
    """Return why the Alertmanager is refused, or an empty string."""
    plan = planned(*manifests, own=own, **spec)
    return f"{plan.reasons[0].code}: {plan.reasons[0].message}" if plan.refused else ""


def validate_config(text, context, path):
    """Return a base configuration, or raise the error for which the operator would not publish it."""
    base = read_config(text, context, path)
    if base.error is not None:
        raise base.error
    return base
