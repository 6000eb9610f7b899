"""Builds an Application from the object that an entry point names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from common.cli.api import Api, Object
from common.cli.errors import USAGE, CommandError
from common.cli.features.application import IN_POD_TEMPLATE, Application, ClusterKind
from common.cli.features.backup import Backup, JobPod, Place, Subject
from common.cli.features.cluster import Cluster
from common.cli.features.references import ObjectReference
from common.cli.features.status import Facts, Summary
from common.cli.features.values import value
from common.cli.registered.forecast import Forecaster
from common.control.diagnosis import Diagnosis, Link
from common.control.key import Key
from common.control.operator import Operator
from common.control.plan import SpecFinding
from common.features.rehearsal.api import FAMILY as REHEARSAL
from common.kube.resource import CRON_JOB, POD, PVC
from common.replicated import objects
from common.replicated.api import ClusterSpec
from common.replicated.application import ReplicatedApplication
from common.replicated.operator import build_operator
from common.resources.kind import CustomResource, Kind

_MODULES = ("status", "doctor", "references", "why", "why.manifests")


def adapt(name: str, module: str, target: object) -> Application:
    """Return the application of an entry point, whose name users write before `/NAME`. Raises TypeError."""
    app = target if isinstance(target, ReplicatedApplication) else None
    operator = target if app is None else build_operator(app)
    if not isinstance(operator, Operator):
        raise TypeError(f"expected an Operator or a ReplicatedApplication, but got {type(target).__name__}")
    features = _Features(operator, app)
    registered: dict[str, object] = dict.fromkeys(_MODULES, features)
    registered |= {"operator": operator, "forecast": Forecaster(app)}
    unused = operator.kinds[0].resource
    application = Application(
        title=name,
        package=module.partition(".")[0],
        operator_name=operator.name,
        clusters=_cluster_kinds(name, operator, restartable=app is not None),
        snapshot=unused,
        restore=unused,
        has_backups=False,
        registered=registered,
        configurations=tuple(_named(kind) for kind in operator.kinds if kind.auxiliary),
        cluster_class=next((_named(kind) for kind in operator.kinds if kind.is_class), None),
        diagnosed=tuple(_named(kind) for kind in operator.dependents if kind.storage),
    )
    if app is None:
        return application
    snapshot, restore = (kind.resource for kind in app.run_kinds)
    return replace(
        application,
        package=app.package,
        snapshot=snapshot,
        restore=restore,
        has_backups=bool(app.backups),
        registered={**registered, "backup": features},
        rehearsal=next((_named(kind, kind.family) for kind in operator.kinds if kind.family == REHEARSAL), None),
    )


def _cluster_kinds(name: str, operator: Operator, *, restartable: bool) -> tuple[ClusterKind, ...]:
    kinds = [kind for kind in operator.kinds if kind.is_cluster]
    own_name = (name,) if len(kinds) == 1 else ()
    restart_field = IN_POD_TEMPLATE if restartable else ()
    return tuple(
        ClusterKind(kind.resource, (*own_name, *_named(kind).names), restart_field, hasattr(kind.spec, "paused"))
        for kind in kinds
    )


def _named(kind: Kind, *aliases: str) -> ClusterKind:
    return ClusterKind(kind.resource, (kind.singular, *kind.short_names, *aliases))


class _Features:
    """Stands in for the modules `status`, `doctor`, `references`, `why` and `backup`."""

    ADVISORY_REASONS = frozenset[str]()

    def __init__(self, operator: Operator, app: ReplicatedApplication | None) -> None:
        self.BACKUP_KINDS = frozenset([app.kind.resource.kind] if app and app.backups else ())
        self.BACKUP = _ReplicatedBackups(app) if app else None
        runs = (kind for kind in operator.kinds if kind.one_shot is not None and kind.family != REHEARSAL)
        self.RUN_KINDS = tuple(_named(kind, kind.family) for kind in runs)
        self.DELETES = (POD, PVC, CRON_JOB) if app else ()

    def secret_names(self, resource: CustomResource[object]) -> Iterable[str]:
        schedules = resource.spec.snapshots if isinstance(resource.spec, ClusterSpec) else ()
        return {name for schedule in schedules for name in schedule.destination.secret_names}

    def references(self, manifest: Object) -> Iterable[ObjectReference]:
        return ()

    def diagnose(self, api: Api, resource: Cluster, alert: Mapping[str, str]) -> Iterable[Diagnosis]:
        if alert:
            raise CommandError(f"--alert does not apply to {resource}.", USAGE)
        return [Link("Effect").not_checked("The operator reports it on the resources that use this one")]

    def check_effects(self, documents: Sequence[object], namespace: str, api: Api | None) -> list[SpecFinding]:
        return []

    def summary(self, cluster: Cluster) -> Summary:
        size = value(cluster.spec, int, "size") or value(cluster.spec, int, "replicas")
        return Summary(value(cluster.status, int, "readyMembers"), size, "")

    def facts(self, cluster: Cluster, pods: Sequence[Object]) -> Facts:
        leader = value(cluster.status, str, "leader")
        return Facts({"leader": leader}, {leader: {"role": "leader"}} if leader else {})

    def live_facts(self, api: Api, cluster: Cluster, running: Sequence[Object]) -> Facts:
        return Facts()


class _ReplicatedBackups(Backup):
    def __init__(self, app: ReplicatedApplication) -> None:
        self._app = app
        self.CLUSTER_KINDS = (app.kind,)
        self.SNAPSHOT_KIND = app.run_kinds[0]
        self.APPLICATION = app.kind.singular

    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        spec = subject.resource.spec if subject.resource else ClusterSpec(version="")
        labels = objects.labels(self._app, Key(subject.kind.key, subject.namespace, subject.name), "snapshot")
        return JobPod(labels, objects.job_inheritance(self._app, spec.pod_template), spec.jobs)
