"""Names and labels of what belongs to a ThanosRuler: the same as prometheus-operator's."""

from __future__ import annotations

from common.workload.names import labels
from prom_operator.api.thanos_ruler import KIND
from prom_operator.server.names import OPERATOR

APPLICATION = "thanos-ruler"
GOVERNING_SERVICE = "thanos-ruler-operated"
RULES_LABEL = "thanos-ruler-name"
"""As prom_operator.names has it for a Prometheus."""


def stateful_set(name: str) -> str:
    """The StatefulSet."""
    return f"thanos-ruler-{name}"


def config_secret(name: str) -> str:
    """The Secret that says where samples are sent to."""
    return f"{stateful_set(name)}-config"


def rules_config_map(name: str, n: int) -> str:
    """The n-th ConfigMap with rule files."""
    return f"{stateful_set(name)}-rulefiles-{n}"


def assets_secret(name: str, n: int) -> str:
    """The n-th Secret with TLS files."""
    return f"{stateful_set(name)}-tls-assets-{n}"


def web_secret(name: str) -> str:
    """The Secret that says how the web server answers."""
    return f"{stateful_set(name)}-web-config"


def data_volume(name: str) -> str:
    """The volume with what was evaluated."""
    return f"{stateful_set(name)}-data"


def owned_labels(name: str) -> dict[str, str]:
    """Labels of every owned object."""
    return labels(OPERATOR, APPLICATION, KIND.key, name)


def pod_selector(name: str) -> dict[str, str]:
    """What the StatefulSet selects its pods by: exactly prometheus-operator's, whose StatefulSets are taken over."""
    return {
        "app.kubernetes.io/name": APPLICATION,
        "app.kubernetes.io/managed-by": OPERATOR,
        "app.kubernetes.io/instance": name,
        "thanos-ruler": name,
    }
