"""Resources in every state that matters to kubectl wait, kstatus and Argo CD, with the operators' own statuses."""

import asyncio
from typing import Any, NamedTuple

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Reason, refused_plan, with_rejection
from common.control.reconcile.planner import compute_plan
from common.control.reporting.status import build_status, unobserved_status
from common.control.spec import accepted_spec
from common.features.users.observation import UserObservation
from common.features.users.rules import analyze as analyze_user
from common.resources.decode import decode
from common.resources.kind import DEFAULT_STATUS
from es_operator.analyze import analyze as analyze_es
from es_operator.api import enterprises_v1
from es_operator.api import v1 as es_v1
from es_operator.api import v1_config as es_config
from es_operator.api import v1_rehearsal as es_rehearsal
from es_operator.api import v1_restore as es_restore
from es_operator.api import v1_snapshot as es_snapshot
from es_operator.api import v1_user as es_user
from es_operator.config.observation import PIPELINE, ConfigObservation, Item
from es_operator.config.observation import Stored as StoredItem
from es_operator.config.rules import analyze as analyze_config
from es_operator.operator import OPERATOR as ES
from etcd_operator.analyze import analyze as analyze_etcd
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, coreos_v1beta2_backup, coreos_v1beta2_restore
from etcd_operator.api import v1 as etcd_v1
from etcd_operator.api import v1_rehearsal as etcd_rehearsal
from etcd_operator.api import v1_restore as etcd_restore
from etcd_operator.api import v1_snapshot as etcd_snapshot
from etcd_operator.api import v1_user as etcd_user
from etcd_operator.operator import OPERATOR as ETCD
from prom_operator.api import v1 as prom_v1
from prom_operator.api import v1_rehearsal as prom_rehearsal
from prom_operator.api import v1_restore as prom_restore
from prom_operator.api import v1_snapshot as prom_snapshot
from prom_operator.operator import OPERATOR as PROM
from tests.support.es import observations as es
from tests.support.etcd import observations as etcd

NOW = 1.8e9
ETCD_SPEC = {"size": 3, "version": "3.6.16"}
DESTINATION = {"bucket": "backups"}


class Stored(NamedTuple):
    """A resource as the API server stores it. Each method returns its next state."""

    kind: Any
    spec: dict
    status: dict = DEFAULT_STATUS
    generation: int = 1

    @property
    def operator(self):
        return next(operator for operator in (ETCD, ES, PROM) if self.kind in operator.kinds)

    @property
    def manifest(self):
        resource = self.kind.resource
        metadata = {"name": "db", "namespace": "default", "uid": "u", "generation": self.generation}
        parts = {"metadata": metadata, "spec": self.spec, "status": self.status}
        return {"apiVersion": resource.api_version, "kind": resource.kind, **parts}

    @property
    def resource(self):
        return decode(self.kind, self.manifest)

    @property
    def verdict(self):
        """The status and reason of Ready, followed by Reconciling or Stalled if that is set."""
        conditions = {c["type"]: c for c in self.status.get("conditions", ())}
        ready = conditions.get("Ready")
        if ready is None or ready["observedGeneration"] != self.generation:
            return "unobserved"
        return " ".join((ready["status"], ready["reason"], *({"Reconciling", "Stalled"} & conditions.keys())))

    def edited(self, **spec):
        return self._replace(spec={**self.spec, **spec}, generation=self.generation + 1)

    def reported(self, plan, now=NOW):
        resource = self.resource
        status = build_status(self.operator, resource, plan, now)
        if not plan.rejects_spec and (encoded := accepted_spec.spec_to_store(resource)):
            status = accepted_spec.status_with_spec(resource, status, encoded, now)
        return self._replace(status=msgspec.json.decode(msgspec.json.encode(status)))

    def seeing(self, observed, now=NOW):
        return self.reported((analyze_etcd if self.operator is ETCD else analyze_es)(observed), now)

    def reconciled(self, *others, **status):
        """Reconcile a snapshot or restore that has this status, next to other resources."""
        stored = self._replace(status=status or self.status)
        world = World(self.operator.kinds, self.operator.watches, clock=lambda: NOW)
        for found in (stored, *others):
            world.custom[found.kind.key].put(found.resource)
        key = Key(self.kind.key, "default", "db")
        return stored.reported(asyncio.run(compute_plan(self.operator, key, stored.resource, world)))


class Case(NamedTuple):
    stored: Stored
    verdict: str
    kstatus: str
    argo_cd: str


def cases():
    """Return the cases by name, which is valid as the name of a resource."""
    rows = (*_etcd_clusters(), *_elasticsearch_clusters(), *_configs(), *_users(), *_runs(), *_rehearsals())
    return {name: Case(*rest) for name, *rest in rows}


def _etcd_clusters():
    new = Stored(etcd_v1.KIND, ETCD_SPEC)
    healthy = etcd.cluster()
    paused = etcd.cluster(paused=True)
    ready = new.seeing(healthy)
    edited = ready.edited(size=5)
    rolling = edited.seeing(etcd.cluster(outdated="ab", down="c"))
    invalid = with_rejection(Reason("StorageShrinks", "Volumes cannot shrink"), analyze_etcd(healthy))
    rejected = edited.reported(invalid)
    unknown = ready._replace(status=unobserved_status(ready.resource, "Reconciliation keeps failing", NOW))
    waiting = new.reported(refused_plan(Reason("SecretMissing", "Secret tls does not exist")))
    pause = ready.edited(paused=True)
    down = etcd.cluster(paused=True, down="c")
    pending = "False Paused Reconciling", "InProgress", "Suspended"
    yield "new", new, "unobserved", "InProgress", "Progressing"
    yield "creating", new.seeing(etcd.new()), "False Creating Reconciling", "InProgress", "Progressing"
    yield "ready", ready, "True Settled", "Current", "Healthy"
    yield "edited", edited, "unobserved", "InProgress", "Progressing"
    yield "rolling", rolling, "False Rolling Reconciling", "InProgress", "Progressing"
    last = rolling.seeing(etcd.cluster(unready="c"))
    yield "last-pod", last, "False PodsNotReady Reconciling", "InProgress", "Progressing"
    yield "rolled", rolling.seeing(healthy), "True Settled", "Current", "Healthy"
    yield "member-down", ready.seeing(etcd.cluster(down="c")), "False MembersDown", "InProgress", "Degraded"
    yield (
        "no-quorum",
        ready.seeing(etcd.cluster(down="abc", known=False)),
        "False WaitingForMembers",
        "InProgress",
        "Degraded",
    )
    yield (
        "data-lost",
        ready.seeing(etcd.cluster(lost="abc", known=False)),
        "False DataLost Stalled",
        "Failed",
        "Degraded",
    )
    yield "rejected", rejected, "False StorageShrinks Stalled", "Failed", "Degraded"
    yield "corrected", rejected.edited(size=3), "unobserved", "InProgress", "Progressing"
    yield "secret-missing", waiting, "False SecretMissing Reconciling", "InProgress", "Progressing"
    yield "unobservable", unknown, "Unknown NotObserved", "InProgress", "Unknown"
    yield "paused", pause.seeing(paused), "True Paused", "Current", "Suspended"
    yield "paused-down", pause.seeing(down), "False MembersDown", "InProgress", "Suspended"
    yield "paused-back", pause.seeing(down).seeing(paused), "True Paused", "Current", "Suspended"
    yield "paused-with-edit", ready.edited(paused=True, size=5).seeing(paused), *pending
    yield "paused-rollout", rolling.edited(paused=True).seeing(paused), *pending
    for kind in (coreos_v1beta1.KIND, coreos_v1beta2.KIND):
        yield kind.resource.version, Stored(kind, ETCD_SPEC).seeing(healthy), "True Settled", "Current", "Healthy"


def _elasticsearch_clusters():
    new = Stored(es_v1.KIND, es.spec_of())
    healthy = es.running()
    ready = new.seeing(healthy)
    edited = ready.edited(allowMmap=True)
    unseen = es.replaced(healthy, workloads=(msgspec.structs.replace(healthy.workloads[0], update_revision=""),))
    yellow, red = (es.with_cluster(healthy, health=es.health(color)) for color in ("yellow", "red"))
    restored = es.running(es.spec_of(restoreFrom={"snapshotName": "nightly"}))
    restoring, failed = (es.replaced(restored, initial_restore_phase=phase) for phase in ("Restoring", "Failed"))
    refused = edited.seeing(es.asks_for(healthy, es.spec_of(version="7.17.0")))
    legacy_spec = {"client-node-replicas": 1, "master-node-replicas": 3, "data-node-replicas": 3}
    legacy = Stored(enterprises_v1.KIND, legacy_spec).seeing(healthy)
    working = "InProgress", "Progressing"
    yield "es-creating", new.seeing(es.new()), "False WaitingForPods Reconciling", *working
    yield "es-ready", ready, "True Settled", "Current", "Healthy"
    yield "es-template-not-seen", edited.seeing(unseen), "False Running Reconciling", *working
    yield "es-rolling", edited.seeing(es.outdated(healthy)), "False Rolling Reconciling", *working
    yield "es-yellow", ready.seeing(yellow), "True Settled", "Current", "Healthy"
    yield "es-red", ready.seeing(red), "False Red", "InProgress", "Degraded"
    yield "es-downgrade", refused, "False DowngradeRefused Stalled", "Failed", "Degraded"
    yield "es-restoring", new.seeing(restoring), "False Restoring Reconciling", *working
    yield "es-not-restored", new.seeing(failed), "False RestoreFailed Stalled", "Failed", "Degraded"
    yield "es-legacy", legacy, "True Settled", "Current", "Healthy"


def _configs():
    config = Stored(es_config.KIND, {"clusterName": "db"})
    item = Item(PIPELINE, "logs")
    empty = ConfigObservation(key=Key(config.kind.key, "default", "db"), desired={})
    new = msgspec.structs.replace(empty, desired={item: {}}, stored={item: StoredItem()})
    taken = msgspec.structs.replace(new, stored={item: StoredItem({})})
    working = "InProgress", "Progressing"
    yield "config-waiting", config.reconciled(), "False ClusterNotReady Reconciling", *working
    yield "config-applying", config.reported(analyze_config(new)), "False Applying Reconciling", *working
    yield "config-synced", config.reported(analyze_config(empty)), "True Settled", "Current", "Healthy"
    yield "config-taken", config.reported(analyze_config(taken)), "False NameTaken Stalled", "Failed", "Degraded"


def _users():
    for name, kind, permissions in (
        ("etcd-user", etcd_user.KIND, {"permissions": [{"key": "/app"}]}),
        ("es-user", es_user.KIND, {"cluster": ["monitor"]}),
    ):
        user = Stored(kind, {"clusterName": "db", **permissions})
        denied = _user_seeing(user, rejection=Reason("NamespaceNotAllowed", "Ask the cluster's owner"))
        yield f"{name}-waiting", user.reconciled(), "False ClusterNotFound Reconciling", "InProgress", "Progressing"
        yield f"{name}-ready", _user_seeing(user), "True LoginVerified", "Current", "Healthy"
        yield f"{name}-hibernated", _user_seeing(user, awaits_resume=True), "True ClusterStopped", "Current", "Healthy"
        yield f"{name}-denied", denied, "False NamespaceNotAllowed Stalled", "Failed", "Degraded"


def _user_seeing(user, **facts):
    key = Key(user.kind.key, "default", "db")
    observed = UserObservation(key=key, resource=user.resource, now=NOW, secret_name="db", **facts)
    return user.reported(analyze_user(observed))


def _rehearsals():
    for name, kind, spec in (
        ("etcd-rehearsal", etcd_rehearsal.KIND, {"clusterName": "db", "template": ETCD_SPEC}),
        ("es-rehearsal", es_rehearsal.KIND, {"clusterName": "db", "template": es.spec_of()}),
        ("prom-rehearsal", prom_rehearsal.KIND, {"prometheusName": "db", "template": {}}),
    ):
        run = Stored(kind, spec)
        failed = run.reconciled(phase="Failed", message="The server refused a setting")
        yield f"{name}-passed", run.reconciled(phase="Succeeded"), "True Succeeded", "Current", "Healthy"
        yield f"{name}-failed", failed, "False Failed Stalled", "Failed", "Degraded"


def _runs():
    of_cluster = {"clusterName": "db"}
    restore = {**of_cluster, "source": {"snapshotName": "nightly"}}
    of_server = {"prometheusName": "db", "destination": DESTINATION}
    to_server = {"prometheusName": "db", "source": {"snapshotName": "nightly"}, "template": {}}
    s3 = {"path": "backups/db"}
    legacy_restore = {"etcdCluster": {"name": "db"}, "backupStorageType": "S3", "s3": s3}
    for name, kind, spec, success in (
        ("etcd-snapshot", etcd_snapshot.KIND, of_cluster, "Verified"),
        ("etcd-restore", etcd_restore.KIND, restore, "Restored"),
        ("legacy-restore", coreos_v1beta2_restore.KIND, legacy_restore, "Restored"),
        ("es-snapshot", es_snapshot.KIND, of_cluster, "Verified"),
        ("es-restore", es_restore.KIND, restore, "Restored"),
        ("prom-snapshot", prom_snapshot.KIND, of_server, "Taken"),
        ("prom-restore", prom_restore.KIND, to_server, "Restored"),
    ):
        run = Stored(kind, spec)
        failed = run.reconciled(phase="Failed", message="AccessDenied: Check Secret s3")
        yield f"{name}-done", run.reconciled(phase="Succeeded"), f"True {success}", "Current", "Healthy"
        yield f"{name}-failed", failed, "False AccessDenied Stalled", "Failed", "Degraded"
    working = "InProgress", "Progressing"
    backup = {"etcdEndpoints": ["http://db-client:2379"], "storageType": "S3", "s3": s3}
    once = Stored(coreos_v1beta2_backup.KIND, backup)
    periodic = Stored(once.kind, {**backup, "backupPolicy": {"backupIntervalInSecond": 3600}})
    schedule = Stored(prom_snapshot.KIND, {**of_server, "schedule": "@daily"})
    claim = {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    server = Stored(prom_v1.KIND, {"enableAdminAPI": True, "storage": {"volumeClaimTemplate": claim}})
    yield "pending", Stored(etcd_snapshot.KIND, of_cluster).reconciled(), "False ClusterMissing Reconciling", *working
    yield "backup-running", once.reconciled(), "False NoneYet Reconciling", *working
    yield "backup-periodic", periodic.reconciled(), "True Scheduled", "Current", "Healthy"
    yield "schedule", schedule.reconciled(server), "True Scheduled", "Current", "Healthy"
    yield "schedule-blocked", schedule.reconciled(), "False PrometheusMissing Reconciling", *working
