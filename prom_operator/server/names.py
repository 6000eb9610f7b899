"""Names and labels of a server's objects. They match prometheus-operator's, because users' dashboards refer to them."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Kind, Resource
from common.sdk.resources import core_keys, prom_keys
from common.sdk.workload import standard_labels
from prom_operator.api import agent, alertmanager, thanos_ruler, v1

OPERATOR = "prometheus-operator"
SNAPSHOT_APPLICATION = "prometheus-snapshot"
"""A separate application label keeps the pods of snapshot Jobs out of the Service and the replica count."""
RESTORE_APPLICATION = "prometheus-restore"
SHARD = "operator.prometheus.io/shard"
NAME = "operator.prometheus.io/name"
MODE = "operator.prometheus.io/mode"
MANAGED_BY_LABEL = "managed-by"
"""prometheus-operator finds its StatefulSets by this label. Without it, migrating back would fail to recreate them."""
RULES_LABEL = "prometheus-name"
"""prometheus-operator finds its rule ConfigMaps by this label."""
CONFIG_ANNOTATION = prom_keys.CONFIGURATION
"""Pod annotation: the last requested volume refresh."""
VERSION_ANNOTATION = core_keys.VERSION
"""StatefulSet annotation: the application version of its pods."""
TEMPLATE_ANNOTATION = prom_keys.TEMPLATE
"""StatefulSet annotation: the digest of the pod template, used to detect a change before applying it."""
CORRECTED_ANNOTATION = prom_keys.CORRECTED_TEMPLATE
"""StatefulSet annotation: the same digest, or that of the template which waits for the next rollout."""
RETAINED_ANNOTATION = prom_keys.RETAINED
"""StatefulSet annotation: when a surplus shard was scaled down, and the last spec in which it was surplus."""
PVC_ANNOTATION = core_keys.CLAIM
"""StatefulSet annotation: the digest of the PVC template."""
COMPARISON_ANNOTATION = prom_keys.COMPARISON
"""StatefulSet annotation: how far the comparison of the replicas has come, and for which pod template."""
PAUSED_ROLLOUT = prom_keys.PARTITION_BEFORE_PAUSE
"""StatefulSet annotation: the partition to restore after rollouts were paused for a Terminating PVC."""


class ServerNames(Struct, frozen=True, kw_only=True):
    """The names for one kind of server. Each method takes the name of the resource."""

    kind: Kind
    prefix: str
    application: str
    governing_service: str
    own_label: tuple[str, ...] = ()
    """Further pod labels whose value is the name of the resource."""
    rules_label: str = RULES_LABEL
    config_suffix: str = ""
    volume_suffix: str = "-db"
    data_directory: str = "/prometheus"

    @property
    def resource(self) -> Resource:
        """The resource type."""
        return self.kind.resource

    @property
    def container(self) -> str:
        """The container that runs the server."""
        return self.application.removesuffix("-agent").removesuffix("-rehearsal").removesuffix("-copy")

    def stateful_set(self, name: str, shard: int = 0) -> str:
        """The StatefulSet of a shard."""
        return f"{self.prefix}-{name}" if shard == 0 else f"{self.prefix}-{name}-shard-{shard}"

    def config_secret(self, name: str) -> str:
        """The Secret with the generated configuration."""
        return f"{self.prefix}-{name}{self.config_suffix}"

    def rules_config_map(self, name: str, n: int) -> str:
        """The n-th ConfigMap with rule files."""
        return f"{self.prefix}-{name}-rulefiles-{n}"

    def assets_secret(self, name: str, n: int) -> str:
        """The n-th Secret with TLS files."""
        return f"{self.prefix}-{name}-tls-assets-{n}"

    def web_secret(self, name: str) -> str:
        """The Secret with the web server's configuration."""
        return f"{self.prefix}-{name}-web-config"

    def cluster_tls_secret(self, name: str) -> str:
        """The Secret with the TLS configuration for Alertmanager's gossip."""
        return f"{self.prefix}-{name}-cluster-tls-config"

    def database_volume(self, name: str) -> str:
        """The data volume."""
        return f"{self.prefix}-{name}{self.volume_suffix}"

    def owned_labels(self, name: str) -> dict[str, str]:
        """The labels of every owned object."""
        return standard_labels(OPERATOR, self.application, self.kind.key, name)

    def selector(self, name: str) -> dict[str, str]:
        """The pod selector. It is immutable, so it must equal prometheus-operator's to adopt its StatefulSets."""
        return {
            "app.kubernetes.io/name": self.application,
            "app.kubernetes.io/managed-by": OPERATOR,
            "app.kubernetes.io/instance": name,
            **dict.fromkeys(self.own_label, name),
        }

    def pod_selector(self, name: str, shard: int) -> dict[str, str]:
        """The pod selector of one shard."""
        return self.selector(name)


class PrometheusNames(ServerNames, frozen=True, kw_only=True):
    """The names for a Prometheus server or agent, which can have shards."""

    mode: str

    def config_secrets(self, name: str, job_files: int) -> list[str]:
        """The Secret with the main file, followed by those with the job files.

        The names include the number of files, so that pods that have not restarted yet keep a complete configuration.
        """
        full = self.config_secret(name)
        return [f"{full}-part-{n}-of-{job_files}" for n in range(job_files + 1)] if job_files else [full]

    def pod_selector(self, name: str, shard: int) -> dict[str, str]:
        """The pod selector of one shard."""
        return {**self.selector(name), SHARD: str(shard), NAME: name}


SERVER = PrometheusNames(
    kind=v1.KIND,
    prefix="prometheus",
    application="prometheus",
    governing_service="prometheus-operated",
    mode="server",
    own_label=("prometheus",),
)
COPY = replace(SERVER, application="prometheus-rehearsal")
"""For the copy of a rehearsal. Services, budgets and anti-affinities select servers by their application label."""
RESTORED_COPY = replace(SERVER, application="prometheus-copy")
"""For a copy that a restore has created, until it becomes a replacement."""
AGENT = PrometheusNames(
    kind=agent.KIND,
    prefix="prom-agent",
    application="prometheus-agent",
    governing_service="prometheus-agent-operated",
    mode="agent",
)
ALERTMANAGER = ServerNames(
    kind=alertmanager.KIND,
    prefix="alertmanager",
    application="alertmanager",
    governing_service="alertmanager-operated",
    own_label=("alertmanager",),
    config_suffix="-generated",
    data_directory="/alertmanager",
)
RULER = ServerNames(
    kind=thanos_ruler.KIND,
    prefix="thanos-ruler",
    application="thanos-ruler",
    governing_service="thanos-ruler-operated",
    own_label=("thanos-ruler",),
    rules_label="thanos-ruler-name",
    config_suffix="-config",
    volume_suffix="-data",
    data_directory="/thanos/data",
)
BY_KIND = {names.kind.key: names for names in (SERVER, AGENT)}
ALL_SERVERS = {names.kind.key: names for names in (SERVER, AGENT, ALERTMANAGER, RULER)}
SELECTING_RESOURCES = {key: names.resource for key, names in ALL_SERVERS.items()}
"""The resource types that select monitors, rules or AlertmanagerConfigs, by kind key."""
