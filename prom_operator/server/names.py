"""Names and labels of what belongs to a Prometheus: the same as prometheus-operator's, since dashboards, alerts and
network policies of its users refer to them.
"""

from __future__ import annotations

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.kind import Kind
from common.workload.names import labels
from prom_operator.api import agent, thanos_ruler, v1

OPERATOR = "prometheus-operator"
SHARD = "operator.prometheus.io/shard"
NAME = "operator.prometheus.io/name"
MODE = "operator.prometheus.io/mode"
MANAGED_BY_LABEL = "managed-by"
"""Label of everything that prometheus-operator creates, by which it finds StatefulSets again. Ours have it too, or it
could not be gone back to: it would try to create what is there, for ever."""
RULES_LABEL = "prometheus-name"
"""Label by which it finds ConfigMaps with rules, likewise."""
CONFIG_ANNOTATION = "triad.dev/configuration"
"""Annotation of pods: what their kubelet was told to fetch (see told.py)."""
VERSION_ANNOTATION = "triad.dev/version"
"""Annotation of StatefulSets: version of Prometheus that their pods run."""
TEMPLATE_ANNOTATION = "triad.dev/template"
"""Annotation of StatefulSets: digest of their pod template, by which a changed one is known before it is applied."""

PVC_ANNOTATION = "triad.dev/claim"
"""Annotation of StatefulSets: digest of the claim of each replica, for the same reason."""
PAUSED_ROLLOUT = "triad.dev/partition-before-pause"
"""Annotation of a StatefulSet whose rollouts are paused for a Terminating PVC: the partition to restore."""


class PrometheusNames(Struct, frozen=True, kw_only=True):
    """Of one kind of Prometheus."""

    kind: Kind
    prefix: str
    application: str
    governing_service: str
    mode: str
    own_label: tuple[str, ...] = ()
    """Further labels of the pods whose value is the resource's name."""

    @property
    def resource(self) -> Resource:
        """The type."""
        return self.kind.resource

    def config_secret(self, name: str) -> str:
        """The Secret with the configuration."""
        return f"{self.prefix}-{name}"

    def config_secrets(self, name: str, job_files: int) -> list[str]:
        """The Secret with the main file, then those of its files of jobs.

        Each division has Secrets of its own: pods that wait for their restart keep a whole configuration.
        """
        full = self.config_secret(name)
        return [f"{full}-part-{n}-of-{job_files}" for n in range(job_files + 1)] if job_files else [full]

    def rules_config_map(self, name: str, n: int) -> str:
        """The n-th ConfigMap with rule files."""
        return f"{self.prefix}-{name}-rulefiles-{n}"

    def assets_secret(self, name: str, n: int) -> str:
        """The n-th Secret with TLS files."""
        return f"{self.prefix}-{name}-tls-assets-{n}"

    def web_secret(self, name: str) -> str:
        """The Secret that says how the web server answers."""
        return f"{self.prefix}-{name}-web-config"

    def stateful_set(self, name: str, shard: int) -> str:
        """The StatefulSet of a shard."""
        return f"{self.prefix}-{name}" if shard == 0 else f"{self.prefix}-{name}-shard-{shard}"

    def database_volume(self, name: str) -> str:
        """The volume with the time series."""
        return f"{self.prefix}-{name}-db"

    def owned_labels(self, name: str) -> dict[str, str]:
        """Labels of every owned object."""
        return labels(OPERATOR, self.application, self.kind.key, name)

    def pod_selector(self, name: str, shard: int) -> dict[str, str]:
        """What a StatefulSet selects its pods by. Exactly prometheus-operator's, for it can not be changed afterwards:
        so a StatefulSet that prometheus-operator made is taken over as it stands.
        """
        return {
            "app.kubernetes.io/name": self.application,
            "app.kubernetes.io/managed-by": OPERATOR,
            "app.kubernetes.io/instance": name,
            **dict.fromkeys(self.own_label, name),
            SHARD: str(shard),
            NAME: name,
        }


SERVER = PrometheusNames(
    kind=v1.KIND,
    prefix="prometheus",
    application="prometheus",
    governing_service="prometheus-operated",
    mode="server",
    own_label=("prometheus",),
)
AGENT = PrometheusNames(
    kind=agent.KIND,
    prefix="prom-agent",
    application="prometheus-agent",
    governing_service="prometheus-agent-operated",
    mode="agent",
)
BY_KIND = {names.kind.key: names for names in (SERVER, AGENT)}
"""By the kind's key."""
SELECTING_RESOURCES = {
    **{key: names.resource for key, names in BY_KIND.items()},
    thanos_ruler.KIND.key: thanos_ruler.THANOS_RULER,
}
"""The types that take monitors or rules, by the kind's key."""
