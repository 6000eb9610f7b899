"""The observed state of a ThanosRuler."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property

from common.sdk import Version
from prom_operator.api.thanos import DEFAULT_VERSION
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef, Selected
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.promql.dialect import thanos_flags
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.server.names import RULER, ServerNames
from prom_operator.server.observation import Workload
from prom_operator.server.selection.bindings import BindingState

_EMBEDDED_PROMETHEUS = (
    ((0, 40), Version(3, 5, 1)), ((0, 38), Version(3, 1, 0)), ((0, 37), Version(2, 55, 1)),
    ((0, 36), Version(2, 52, 2)), ((0, 32), Version(2, 48, 0)), ((0, 31), Version(2, 42, 0)),
    ((0, 30), Version(2, 40, 7)), ((0, 28), Version(2, 38, 0)), ((0, 0), Version(2, 32, 0)),
)  # fmt: skip
"""The Prometheus version in each Thanos release's go.mod, as listed by prometheus-operator."""


class Observation(Workload, frozen=True, kw_only=True, dict=True):
    """One ThanosRuler, with the PrometheusRules that it selects."""

    DEFAULT_VERSION = DEFAULT_VERSION

    names: ServerNames = RULER
    spec: ThanosRulerSpec
    rule_sets: tuple[SelectedRule, ...] = ()
    """Sorted by namespace and name."""
    bindings: Mapping[ResourceRef, BindingState] = {}
    """The bindings that this ruler has reported on rules."""

    @property
    def selected(self) -> tuple[Selected, ...]:
        """The rules."""
        version = self.version and self.rules_context.version
        return tuple(item.for_version(version) for item in self.rule_sets)

    @cached_property
    def context(self) -> PrometheusContext:
        """The generator inputs for the Prometheus version that this Thanos embeds. Requires a valid version."""
        embedded = next(inside for thanos, inside in _EMBEDDED_PROMETHEUS if self.valid_version >= thanos)
        arguments = [argument.name for argument in self.spec.additional_args]
        spec = PrometheusSpec(
            enforced_namespace_label=self.spec.enforced_namespace_label,
            excluded_from_enforcement=self.spec.excluded_from_enforcement,
            prometheus_rules_excluded_from_enforce=self.spec.prometheus_rules_excluded_from_enforce,
            remote_write=self.spec.remote_write,
            enable_features=thanos_flags(self.valid_version, self._features, arguments),
        )
        return PrometheusContext(self.meta.namespace, embedded, 1, spec)

    @property
    def _features(self) -> tuple[str, ...]:
        """The pods of 0.1.0 and of prometheus-operator get all features in one flag, which Thanos does not split."""
        joined = any(shard.adoption or shard.corrected_digest != shard.template_digest for shard in self.shards)
        return (",".join(self.spec.enable_features),) if joined else self.spec.enable_features

    @cached_property
    def rules_context(self) -> PrometheusContext:
        """The context of the rules. Thanos 0.42 embeds Prometheus 3.9; its remote write fields stay those of 3.5."""
        newer = self.version is not None and self.version >= (0, 42)
        return replace(self.context, version=Version(3, 9, 1)) if newer else self.context
