"""The observed state of a Prometheus or PrometheusAgent."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property

from msgspec import Raw, Struct

from common.sdk import JobSettings, JsonDict, ObjectMeta, Version
from common.sdk.recovery import BackupSearch, RefreshRestore
from common.sdk.resources import user_keys
from prom_operator.api.v1 import DEFAULT_VERSION, PrometheusSpec
from prom_operator.api.v1_restore import RecoverySource
from prom_operator.backup.class_schedules import ClassSchedules
from prom_operator.config.errors import ResourceRef, Selected
from prom_operator.config.prometheus.context import ZONE_VARIABLES, PrometheusContext
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.prometheus.retention import RETENTION_IN_FILE_SINCE, retention_section
from prom_operator.config.prometheus.split import JOB_FILE_COUNTS
from prom_operator.config.references import reloader_variables
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.config.version import parse
from prom_operator.prometheus import v2_defaults
from prom_operator.restore.restored_volumes import STATE_ANNOTATION, UNFINISHED
from prom_operator.server.defaults.size_limit import limited_spec
from prom_operator.server.names import AGENT, COPY, RESTORED_COPY, SERVER, PrometheusNames
from prom_operator.server.observation import Workload
from prom_operator.server.selection.bindings import BindingState
from prom_operator.server.selection.selectors import is_config_unmanaged

MAX_SHARDS = 1000  # each shard is a StatefulSet that every reconcile renders


class InitialRestore(Struct, frozen=True, kw_only=True):
    """The PrometheusRestore that fills the volumes of a new Prometheus, or the last one that adds to them."""

    name: str = ""
    phase: str = ""
    """Empty if there is none."""
    message: str = ""
    other_pvcs: bool = False
    """Whether the Prometheus has PVCs that a server may have used."""
    pvcs: tuple[ObjectMeta, ...] = ()
    """All its PVCs that are not being deleted."""
    writing: bool = False
    """Whether a pod of the restore has not ended yet."""
    left_out: tuple[str, ...] = ()
    created_server: bool = False
    """Whether another restore has filled the volumes, and has then created the Prometheus."""
    awaits_creator: bool = False
    """Whether that restore has yet to report its result."""
    ancestry: str = ""
    """That of either restore, once it has succeeded."""
    oldest_sample: float | None = None
    """The time of the first sample that the other restore has reported, in seconds since the epoch."""
    is_backfill: bool = False
    """Whether it adds the samples to a server that had already started."""
    restored: tuple[RecoverySource, ...] = ()
    """The sources of the server's own restores that have succeeded."""
    has_later_schedule: bool = False
    """Whether a schedule was created after the search for backups had ended."""

    @property
    def lacks_data(self) -> bool:
        """Whether a restore has created PVCs, and is not known to have filled them."""
        return bool(self.pvcs_in(UNFINISHED)) and not (self.phase == "Succeeded" or self.created_server)

    def pvcs_in(self, state: str) -> list[str]:
        """Return the names of the PVCs in a state of restored_volumes.py."""
        return sorted(pvc.name for pvc in self.pvcs if pvc.annotations.get(STATE_ANNOTATION) == state)


class CopySource(Struct, frozen=True, kw_only=True):
    """The PrometheusSnapshot from whose destination the copy of a rehearsal is restored."""

    snapshot_name: str
    jobs: JobSettings
    volume_bytes: int
    """The size of the original's largest PVC, which may have outgrown the template."""


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One Prometheus or PrometheusAgent, with the monitors and rules that it selects."""

    DEFAULT_VERSION = DEFAULT_VERSION

    names: PrometheusNames = SERVER
    spec: PrometheusSpec
    mode: str = ""
    """The spec.mode of an agent."""
    monitors: tuple[Monitor, ...] = ()
    """The selected monitors, sorted by kind, namespace and name."""
    rule_sets: tuple[SelectedRule, ...] = ()
    bindings: Mapping[ResourceRef, BindingState] = {}
    """The bindings that this Prometheus has reported on monitors and rules."""
    sidecars: bool = False
    """A Prometheus in this namespace has a Thanos sidecar, so the shared Service must expose its port."""
    configured: bool = False
    """The configuration Secret exists."""
    generated: bytes | Raw = b"{}"
    """Its data, as JSON."""
    pods_have_zones: bool = False
    """Kubernetes labels pods with their zone. Observed only if targets are sharded by zone."""
    misplaced_pvcs: Mapping[str, str] = {}
    """The PVCs that no node in the zone of their shard can mount, with that zone. Observed only if the zones change."""
    class_schedules: ClassSchedules = ClassSchedules()
    locations_record: Mapping[str, str] = {}
    """The desired annotation with the locations of its backups."""
    backup_search: BackupSearch = BackupSearch()
    refresh_restore: RefreshRestore | None = None
    tool_managed: bool = False
    """Helm, or a GitOps or backup tool, has created the resource."""
    initial_restore: InitialRestore = InitialRestore()
    copy_source: CopySource | None = None
    is_accepted: bool = False
    """`spec` is the last accepted one."""
    previous_features: tuple[str, ...] = ()
    """The feature flags of the last accepted spec, while `spec` is an edit of it."""

    @property
    def selected(self) -> tuple[Selected, ...]:
        """The monitors and rules."""
        rule_sets = (item.for_version(self.version) for item in self.rule_sets)
        return (*(item.for_version(self.version) for item in self.monitors), *rule_sets)

    @cached_property
    def shard_count(self) -> int:
        """spec.shards, clamped so that a typo cannot exhaust memory before validation rejects it."""
        return min(max(1, self.spec.shards), MAX_SHARDS + 1)

    @cached_property
    def context(self) -> PrometheusContext:
        """The inputs of the configuration generator. Requires a valid version."""
        own = reloader_variables(self.spec.containers) | {"SHARD"}
        # A reloader leaves a variable that it lacks as text, so sharding by zone starts when the last shard rolls out.
        active = (shard for shard in self.shards if shard.number < self.shard_count)
        if (strategy := self.spec.sharding_strategy) and strategy.zones and all(shard.has_zone for shard in active):
            own |= ZONE_VARIABLES
        spec = v2_defaults.with_http2(self.spec) if self.keeps_v2_defaults else self.spec
        # Prometheus 2 rejects a file with the settings for scrapes, and could not restart.
        scrapes_as_v2 = self.keeps_v2_defaults and not self.runs_v2
        return PrometheusContext(
            self.meta.namespace,
            self.valid_version,
            self.shard_count,
            v2_defaults.with_escaped_names(spec, self.valid_version) if scrapes_as_v2 else spec,
            own,
            agent=self.is_agent,
            pods_have_zones=self.pods_have_zones,
            oldest_running=self.oldest_running,
            fallback_protocol=v2_defaults.FALLBACK_PROTOCOL if scrapes_as_v2 else None,
        )

    @cached_property
    def oldest_running(self) -> Version | None:
        """The lowest version among the pods and the StatefulSets."""
        return min((version for item in self.running if (version := parse(item.version)) is not None), default=None)

    @property
    def deployed_version(self) -> Version | None:
        """The highest version among the StatefulSets, or among the pods while those are being recreated."""
        versions = [shard.version for shard in self.shards] or [item.version for item in self.pod_versions]
        return max(filter(None, map(parse, versions)), default=None)

    @property
    def runs_v2(self) -> bool:
        """Whether a pod runs Prometheus 2, or would start with it."""
        return self.oldest_running is not None and self.oldest_running.major < 3

    @property
    def keeps_v2_defaults(self) -> bool:
        """Whether the spec asks for Prometheus 3, and the server is to scrape and write as it did before."""
        setting = self.meta.annotations.get(user_keys.KEEP_V2_DEFAULTS)
        is_v3 = self.version is not None and self.version.major >= 3
        return is_v3 and (self.runs_v2 if setting is None else setting == "true")

    @cached_property
    def version_without_retention_flags(self) -> Version | None:
        """The newest version among adopted pods that may have their retention only in the configuration file."""
        adopted = (parse(item.version) for item in self.running if item.adopted and not self.is_agent)
        return max((item for item in adopted if item is not None and item >= RETENTION_IN_FILE_SINCE), default=None)

    @cached_property
    def retention(self) -> JsonDict | None:
        """The retention section of the configuration file."""
        running = [version for item in self.running if (version := parse(item.version)) is not None]
        needed = self.version_without_retention_flags is not None
        return retention_section(self.limited_spec, self.context.version, running, needed)

    @property
    def limited_spec(self) -> PrometheusSpec:
        """The spec with the operator's size limit."""
        return limited_spec(self.spec, self.valid_version, self.size_limit)

    @property
    def spec_for_flags(self) -> PrometheusSpec:
        """Where the generated file can have the size limit, it is no flag, so that a larger volume restarts no pod."""
        in_file = self.valid_version >= RETENTION_IN_FILE_SINCE and not is_config_unmanaged(self.spec)
        return self.spec if in_file else self.limited_spec

    @property
    def retains_shards(self) -> bool:
        """Whether shards above spec.shards keep running, so that their data can still be queried."""
        return (self.spec.shard_retention_policy or {}).get("whenScaled") == "Retain"

    @property
    def job_files(self) -> int:
        """The number of job files in use; 0 if one Secret holds the whole configuration."""
        existing = {item.name for item in self.owned}
        return max(
            (n for n in JOB_FILE_COUNTS if not existing.isdisjoint(self.names.config_secrets(self.name, n))), default=0
        )

    @property
    def is_agent(self) -> bool:
        """Whether this is a PrometheusAgent, which has no rules and no queryable storage."""
        return self.names is AGENT

    @property
    def is_disposable(self) -> bool:
        """Whether this is the copy of a rehearsal."""
        return self.names is COPY

    @property
    def is_copy(self) -> bool:
        """Whether this is the copy of a rehearsal or of a restore, whose server connects to nothing."""
        return self.names in (COPY, RESTORED_COPY)
