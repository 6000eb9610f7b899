"""Finds the PrometheusRules that fail to evaluate, with one request to each shard."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from common.sdk import World
from common.sdk.control import Diagnosis
from prom_operator.api.rules import PrometheusRuleSpec
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.rules.enforcement import enforced_label_of
from prom_operator.diagnosis.rules.evaluation import diagnose_evaluation
from prom_operator.diagnosis.rules.loading import WITHOUT_ALERTS, PodRules, located_rules
from prom_operator.server.observation import Workload
from prom_operator.server.observe_api import PodApi


class RuleEffects:
    """A rule is reported from its second failing poll, since a replaced pod briefly leaves duplicate series."""

    def __init__(self) -> None:
        self._failing: dict[ResourceRef, PrometheusRuleSpec] = {}
        """The spec of each PrometheusRule that failed in the last poll."""

    async def poll(
        self, observed: Workload, shards: Sequence[PodApi], world: World
    ) -> Mapping[ResourceRef, Diagnosis | None]:
        """Return the verdicts that one pod of each shard allows now. Raises Unreachable."""
        spec = observed.spec
        sources = [item for item in observed.selected if isinstance(item, SelectedRule)]
        if not sources or not isinstance(spec, PrometheusSpec | ThanosRulerSpec):
            return {}
        pods = [await shard.get("rules", PodRules, **WITHOUT_ALERTS) for shard in shards]
        server = ResourceRef(observed.names.kind.resource.kind, observed.meta.namespace, observed.meta.name)
        verdicts: dict[ResourceRef, Diagnosis | None] = {}
        earlier, self._failing = self._failing, {}
        for source in sources:
            groups = (group for pod in pods for group in pod.by_file.get(source.file, ()))
            health = {rule.health for group in groups for rule in group.rules}
            if health == {"ok"} or not any(group.rules for group in source.spec.groups):
                verdicts[source.ref] = None
            if "err" not in health or (failure := _first_failure(source, pods, server, spec)) is None:
                continue
            if earlier.get(source.ref) == source.spec:
                verdicts[source.ref] = failure
            self._failing[source.ref] = source.spec
        return verdicts


def _first_failure(
    source: SelectedRule, pods: Sequence[PodRules], server: ResourceRef, spec: PrometheusSpec | ThanosRulerSpec
) -> Diagnosis | None:
    label = enforced_label_of(source, spec)
    rules = (located for pod in pods for located in located_rules(source, pod, label))
    return next(diagnose_evaluation(rules, server, quotes=False), None)
