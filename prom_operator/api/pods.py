"""Pod settings shared by Alertmanager and ThanosRuler."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Embedded, doc
from common.sdk.resources import EmbeddedList
from prom_operator.api.shared import SpecStruct
from prom_operator.api.v1 import PodMeta


class _KeywordPodSettings(SpecStruct, kw_only=True, frozen=True):
    """Fields of PodSettings that are keyword-only, so that the positional fields of its subclasses stay in place."""

    scheduler_name: str = ""
    pod_management_policy: Annotated[str | None, doc("OrderedReady or Parallel, the default.")] = None
    update_strategy: Annotated[Embedded | None, doc("Update strategy of the StatefulSet.")] = None


class PodSettings(_KeywordPodSettings, frozen=True):
    """Fields that prom_operator/server/workload/pod.py copies to the pod template."""

    image_pull_policy: str | None = None
    image_pull_secrets: EmbeddedList = field(default_factory=list)
    service_account_name: str = ""
    service_name: str | None = None
    pod_metadata: PodMeta = PodMeta()
    node_selector: dict[str, str] = field(default_factory=dict)
    affinity: Embedded | None = None
    tolerations: EmbeddedList = field(default_factory=list)
    topology_spread_constraints: EmbeddedList = field(default_factory=list)
    priority_class_name: str = ""
    security_context: Embedded | None = None
    host_aliases: EmbeddedList = field(default_factory=list)
    host_users: bool | None = None
    dns_policy: str | None = None
    dns_config: Embedded | None = None
    enable_service_links: bool | None = None
    termination_grace_period_seconds: int | None = None
    min_ready_seconds: int | None = None
    resources: Embedded | None = None
    volumes: EmbeddedList = field(default_factory=list)
    volume_mounts: EmbeddedList = field(default_factory=list)
    containers: Annotated[EmbeddedList, doc("Containers to add, or patch by name.")] = field(default_factory=list)
    init_containers: EmbeddedList = field(default_factory=list)
