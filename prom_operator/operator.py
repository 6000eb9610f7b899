"""The Prometheus operator, wired."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Any

from common.control.operator import Key, Operator, World, owner_key
from common.control.roles import Role, Roles
from common.kube import fallbacks
from common.kube.informer import Watch
from common.kube.objects import Body, Claim, Job, Object, Pod, StatefulSet
from common.kube.resource import (
    CLAIM,
    CONFIG_MAP,
    CRON_JOB,
    JOB,
    NAMESPACE,
    POD,
    POD_MONITOR,
    SECRET,
    SERVICE,
    SERVICE_MONITOR,
    STATEFUL_SET,
    Resource,
)
from common.workload.names import MANAGED_BY
from prom_operator import names
from prom_operator.act import act
from prom_operator.affected import affected
from prom_operator.alertmanager.affected import affected as alertmanagers_affected
from prom_operator.alertmanager.analyze import analyze as analyze_alertmanager
from prom_operator.alertmanager.observe import observe as observe_alertmanager
from prom_operator.analyze import analyze
from prom_operator.api import alertmanager, thanos_ruler, v1_restore, v1_snapshot
from prom_operator.api.alertmanager_config import V1ALPHA1, V1BETA1
from prom_operator.api.monitors import PROBE
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.scrape_configs import SCRAPE_CONFIG
from prom_operator.observe import observe
from prom_operator.reads import Reads
from prom_operator.restore import wish as restore
from prom_operator.restore.act import act as act_on_restore
from prom_operator.ruler.affected import affected as rulers_affected
from prom_operator.ruler.analyze import analyze as analyze_ruler
from prom_operator.ruler.observe import observe as observe_ruler
from prom_operator.rules.restore import analyze_restore
from prom_operator.rules.snapshots import analyze_snapshot
from prom_operator.seen import (
    REFERRED_CONFIG_MAP,
    REFERRED_SECRET,
    Referred,
    SeenAlertmanagerConfig,
    SeenPodMonitor,
    SeenProbe,
    SeenPrometheusRule,
    SeenScrapeConfig,
    SeenServiceMonitor,
)
from prom_operator.selection import SELECTED
from prom_operator.servers.inherited import owner_of
from prom_operator.snapshots import wish as snapshot
from prom_operator.state import state

_OURS = f"{MANAGED_BY}={names.OPERATOR}"
_OTHERS = f"{MANAGED_BY}!={names.OPERATOR}"


def _namespace(seen: Object) -> str:
    return seen.metadata.namespace


def _owned(resource: Resource, view: type[Any]) -> Watch[Any]:
    return Watch(resource, view, label_selector=_OURS, key_of=owner_key)


WATCHES: tuple[Watch[Any], ...] = (
    Watch(STATEFUL_SET, StatefulSet, label_selector=_OURS, key_of=owner_of),
    Watch(POD, Pod, label_selector=_OURS, key_of=owner_of),
    _owned(JOB, Job),
    _owned(CRON_JOB, Body),
    Watch(CLAIM, Claim, label_selector=_OURS, key_of=owner_of),
    _owned(SECRET, Body),
    _owned(CONFIG_MAP, Body),
    _owned(SERVICE, Body),
    Watch(SERVICE_MONITOR, SeenServiceMonitor, key_of=_namespace),
    Watch(POD_MONITOR, SeenPodMonitor, key_of=_namespace),
    Watch(PROBE, SeenProbe, key_of=_namespace),
    Watch(SCRAPE_CONFIG, SeenScrapeConfig, key_of=_namespace),
    Watch(PROMETHEUS_RULE, SeenPrometheusRule, key_of=_namespace),
    Watch(V1ALPHA1.resource, SeenAlertmanagerConfig, key_of=_namespace),
    Watch(NAMESPACE, Object, only_metadata=True, fallback=fallbacks.watched_namespaces),
    Watch(REFERRED_SECRET, Referred, label_selector=_OTHERS, only_metadata=True),
    Watch(REFERRED_CONFIG_MAP, Referred, label_selector=_OTHERS, only_metadata=True),
)


def operator(reads: Reads | None = None) -> Operator:
    """A new one, which has read nothing yet but what is in `reads`."""
    reads = Reads() if reads is None else reads

    def touched(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
        yield from affected(resource, old, new, world, reads)
        yield from alertmanagers_affected(resource, old, new, world)
        yield from rulers_affected(resource, old, new, world)

    roles = Roles(
        Role((names.SERVER.kind, names.AGENT.kind), partial(observe, reads=reads), analyze, partial(act, reads=reads)),
        Role(
            (alertmanager.KIND,),
            partial(observe_alertmanager, reads=reads),
            analyze_alertmanager,
            partial(act, reads=reads),
        ),
        Role((thanos_ruler.KIND,), partial(observe_ruler, reads=reads), analyze_ruler, partial(act, reads=reads)),
        Role((v1_snapshot.KIND,), snapshot.observe, analyze_snapshot),
        Role((v1_restore.KIND,), restore.observe, analyze_restore, act_on_restore),
    )
    return Operator(
        name=names.OPERATOR,
        kinds=roles.kinds,
        watches=WATCHES,
        observe=roles.observe,
        analyze=roles.analyze,
        act=roles.act,
        affected=touched,
        dependents=(*SELECTED, V1ALPHA1, V1BETA1),
        state=state,
    )


OPERATOR = operator()
