"""Wire the watches and reconcilers of the Prometheus operator."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from common.sdk import (
    CONFIG_MAP,
    JOB,
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    Job,
    Kind,
    Object,
    Operator,
    PersistentVolumeClaim,
    Plan,
    RawObject,
    Reconciler,
    Reconcilers,
    StatefulSet,
    Watch,
    watch_owned,
)
from common.sdk.backups import with_objectives
from common.sdk.classes import class_reconciler, with_classes
from common.sdk.kube import (
    CRON_JOB,
    DISRUPTION_BUDGET,
    NAMESPACE,
    POD_MONITOR,
    SERVICE_MONITOR,
    CronJob,
    fallback_namespaces,
    identities,
)
from common.sdk.rehearsal import RehearsalApplication, rehearsal_reconciler, with_upgrade_hold
from common.sdk.workload import MANAGED_BY_LABEL
from prom_operator.alertmanager.analyze import analyze as analyze_alertmanager
from prom_operator.alertmanager.observe import observe as observe_alertmanager
from prom_operator.api import alertmanager, thanos_ruler, v1_class, v1_rehearsal, v1_restore, v1_snapshot
from prom_operator.api.alertmanager_config import V1ALPHA1, V1BETA1
from prom_operator.api.layout import layout
from prom_operator.api.monitors import PROBE
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.scrape_configs import SCRAPE_CONFIG
from prom_operator.api.upgrade_policy import UPGRADE_POLICY
from prom_operator.backup import observe as snapshot
from prom_operator.backup.act import act as act_on_snapshot
from prom_operator.backup.analyze import analyze_snapshot
from prom_operator.flags import FLAGS
from prom_operator.kubelet.act import maintain_kubelet_service
from prom_operator.observe_metrics import OPERATOR_METRICS
from prom_operator.prometheus.analyze import analyze
from prom_operator.prometheus.observe import observe, stateful_objects
from prom_operator.prometheus.observe_comparisons import with_comparisons
from prom_operator.rehearsal import observe as rehearsal
from prom_operator.rehearsal.objects import check_access, isolate
from prom_operator.rehearsal.observe_fingerprint import ObserveServer, fingerprint
from prom_operator.rehearsal.rules import compare, server_error
from prom_operator.restore import observe as restore
from prom_operator.restore.act import act as act_on_restore
from prom_operator.restore.analyze import analyze_restore
from prom_operator.scope import why_unmanaged
from prom_operator.server import names
from prom_operator.server.act import act
from prom_operator.server.defaults.observe import with_safe_defaults
from prom_operator.server.defaults.observe_versions import with_versions
from prom_operator.server.observation import Workload
from prom_operator.server.observe import Observe
from prom_operator.server.observe_reports import with_reports
from prom_operator.server.observe_retention import retained
from prom_operator.server.observe_views import (
    REFERENCED_CONFIG_MAP,
    REFERENCED_SECRET,
    AlertmanagerConfigView,
    PodMonitorView,
    PodView,
    ProbeView,
    PrometheusRuleView,
    ScrapeConfigView,
    ServiceMonitorView,
)
from prom_operator.server.operations.observe import with_routine_operations
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.server.selection.observe_rule_validation import validating_rules
from prom_operator.server.selection.selectors import SELECTABLE_KINDS
from prom_operator.server.status import shape_status
from prom_operator.thanos_ruler.analyze import analyze as analyze_ruler
from prom_operator.thanos_ruler.observe import observe as observe_ruler
from prom_operator.watches import affected_keys, workload_owner

_MANAGED = f"{MANAGED_BY_LABEL}={names.OPERATOR}"
_UNMANAGED = f"{MANAGED_BY_LABEL}!={names.OPERATOR}"


def _namespace(observed: Object) -> str:
    return observed.metadata.namespace


WATCHES: tuple[Watch[Any], ...] = (
    Watch(STATEFUL_SET, StatefulSet, label_selector=_MANAGED, key_of=workload_owner),
    Watch(POD, PodView, label_selector=_MANAGED, key_of=workload_owner),
    watch_owned(names.OPERATOR, JOB, Job),
    watch_owned(names.OPERATOR, CRON_JOB, CronJob),
    Watch(PVC, PersistentVolumeClaim, label_selector=_MANAGED, key_of=workload_owner),
    watch_owned(names.OPERATOR, SECRET, RawObject),
    watch_owned(names.OPERATOR, CONFIG_MAP, RawObject),
    watch_owned(names.OPERATOR, SERVICE, RawObject),
    Watch(DISRUPTION_BUDGET, RawObject, key_of=_namespace),
    Watch(SERVICE_MONITOR, ServiceMonitorView, key_of=_namespace),
    Watch(POD_MONITOR, PodMonitorView, key_of=_namespace),
    Watch(PROBE, ProbeView, key_of=_namespace),
    Watch(SCRAPE_CONFIG, ScrapeConfigView, key_of=_namespace),
    Watch(PROMETHEUS_RULE, PrometheusRuleView, key_of=_namespace),
    Watch(V1ALPHA1.resource, AlertmanagerConfigView, key_of=_namespace),
    Watch(NAMESPACE, Object, only_metadata=True, fallback=fallback_namespaces),
    identities(REFERENCED_SECRET, _UNMANAGED),
    identities(REFERENCED_CONFIG_MAP, _UNMANAGED),
)


def rehearsal_application(observe_server: ObserveServer) -> RehearsalApplication:
    """Return what rehearsals need, given the function that observes a Prometheus."""
    return RehearsalApplication(
        operator=names.OPERATOR,
        kind=v1_rehearsal.KIND,
        cluster_kinds=(names.SERVER.kind,),
        current_spec=rehearsal.current_spec,
        version=lambda spec: str(spec.get("version", "")),
        source=rehearsal.find_source,
        destinations=rehearsal.destinations,
        isolate=isolate,
        restored=rehearsal.restored,
        unsettled=rehearsal.unsettled,
        fingerprint=partial(fingerprint, observe_server),
        compare=compare,
        check_access=lambda copy, world: check_access(copy.metadata, copy.spec),
        server_error=server_error,
        blocker=snapshot.live_blocker,
        failure_reasons=frozenset({"SourceMissing"}),
        operator_pods="prom-operator",
    )


def operator(cache: ReferenceCache | None = None) -> Operator:
    """Build the operator, with an empty reference cache unless `cache` is given."""
    cache = ReferenceCache() if cache is None else cache

    def server[Observed: Workload](
        kinds_: tuple[Kind, ...], observe_: Observe, analyze_: Callable[[Observed], Plan]
    ) -> Reconciler:
        observe_ = with_routine_operations(with_versions(with_reports(with_comparisons(with_safe_defaults(observe_)))))
        return Reconciler(kinds_, observe_, analyze_, partial(act, cache=cache))

    observe_prometheus = partial(observe, cache=cache)
    roles = Reconcilers(
        server((names.SERVER.kind, names.AGENT.kind), validating_rules(observe_prometheus), analyze),
        server((alertmanager.KIND,), partial(observe_alertmanager, cache=cache), analyze_alertmanager),
        server((thanos_ruler.KIND,), validating_rules(partial(observe_ruler, cache=cache), thanos=True), analyze_ruler),
        Reconciler((v1_snapshot.KIND,), snapshot.observe, analyze_snapshot, act_on_snapshot),
        Reconciler((v1_restore.KIND,), restore.observe, analyze_restore, act_on_restore),
        rehearsal_reconciler(rehearsal_application(observe_prometheus)),
        class_reconciler(v1_class.KIND),
    )
    declared: Operator = Operator(
        name=names.OPERATOR,
        kinds=roles.kinds,
        watches=WATCHES,
        observe=roles.observe,
        analyze=roles.analyze,
        act=roles.act,
        affected=partial(affected_keys, cache=cache),
        shape_status=shape_status,
        dependents=(*SELECTABLE_KINDS, V1ALPHA1, V1BETA1),
        state=stateful_objects,
        retained=retained,
        blocker=snapshot.live_blocker,
        flags=FLAGS,
        why_unmanaged=why_unmanaged,
        background=maintain_kubelet_service,
        instrumentation=OPERATOR_METRICS,
        layout=layout,
    )
    declared = with_classes(declared, ("prometheus", "alertmanager", "thanos-ruler"))
    return with_upgrade_hold(with_objectives(declared), UPGRADE_POLICY)


OPERATOR = operator()
