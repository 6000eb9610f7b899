"""Names and labels of what belongs to an Alertmanager: the same as prometheus-operator's."""

from __future__ import annotations

from common.workload.names import labels
from prom_operator.api.alertmanager import KIND
from prom_operator.server.names import OPERATOR

APPLICATION = "alertmanager"
GOVERNING_SERVICE = "alertmanager-operated"


def stateful_set(name: str) -> str:
    """The StatefulSet, and the user's Secret with the configuration."""
    return f"alertmanager-{name}"


def config_secret(name: str) -> str:
    """The generated Secret with the configuration."""
    return f"{stateful_set(name)}-generated"


def assets_secret(name: str, n: int) -> str:
    """The n-th Secret with TLS files."""
    return f"{stateful_set(name)}-tls-assets-{n}"


def web_secret(name: str) -> str:
    """The Secret that says how the web server answers."""
    return f"{stateful_set(name)}-web-config"


def cluster_tls_secret(name: str) -> str:
    """The Secret that says how members talk to each other."""
    return f"{stateful_set(name)}-cluster-tls-config"


def data_volume(name: str) -> str:
    """The volume with silences and the log of notifications."""
    return f"{stateful_set(name)}-db"


def owned_labels(name: str) -> dict[str, str]:
    """Labels of every owned object."""
    return labels(OPERATOR, APPLICATION, KIND.key, name)


def pod_selector(name: str) -> dict[str, str]:
    """What the StatefulSet selects its pods by: exactly prometheus-operator's, whose StatefulSets are taken over."""
    return {
        "app.kubernetes.io/name": APPLICATION,
        "app.kubernetes.io/managed-by": OPERATOR,
        "app.kubernetes.io/instance": name,
        "alertmanager": name,
    }
