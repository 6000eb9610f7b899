"""Builds the desired StatefulSet, Services and other objects of a cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import msgspec
from msgspec.structs import replace

from common.sdk import JsonDict, Key
from common.sdk.backups import container_user, with_job_access
from common.sdk.control import closing_selector
from common.sdk.kube import QuantityError, parse_quantity
from common.sdk.volumes import template_annotations
from common.sdk.workload import (
    container_security,
    disruption_budget,
    merge_pod_template,
    object_metadata,
    pod_security,
    preferred_anti_affinity,
    with_pod_metadata,
    with_service_settings,
)
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.api.v1 import pvc_spec
from etcd_operator.api.v1_stream import streaming_schedules
from etcd_operator.api.versions import Version
from etcd_operator.auth.observation import ManagedAuth, auth_config_map_name, encode_managed_auth
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import (
    ClusterRecord,
    MaintenanceState,
    encode_maintenance_state,
    encode_record,
    maintenance_config_map_name,
)
from etcd_operator.maintenance import quota
from etcd_operator.membership import learner_guard
from etcd_operator.membership.evidence import holds_last_copy
from etcd_operator.membership.first_start import is_closed
from etcd_operator.restore import containers
from etcd_operator.restore.recovery import ActiveRestore
from etcd_operator.standby.objects import follower_pod
from etcd_operator.tls import objects as tls_objects
from etcd_operator.tls.observation import PVC_PEER_TLS, TLS_ANNOTATION, TLS_OFF, encode_tls_config
from etcd_operator.upgrade.v2_log import with_frequent_snapshots
from etcd_operator.volumes.size import (
    new_pvc_template,
)
from etcd_operator.workload import flags, liveness, names
from etcd_operator.workload.environment import with_metrics_listener
from etcd_operator.workload.flags import etcd_env
from etcd_operator.workload.resources import restore_resources, spec_resources

_EMPTY_DIR = {"name": names.DATA_VOLUME, "emptyDir": {}}


def members_config_map(observed: Observation, record: ClusterRecord) -> names.Manifest:
    """Return the ConfigMap that holds the pods' startup settings and the cluster record.

    It has the TLS configuration from the start of a switch until the StatefulSet shows its end.
    """
    config = observed.tls.config
    live = observed.stateful_set
    switching = config.switch is not None or (live is not None and live.tls_config.switch is not None)
    deployed = live.tls_config if live is not None else (observed.record or record).deployed_tls
    record = replace(record, tls=config if switching else None, deployed_tls=deployed if record.existing else None)
    return _config_map(observed.key, observed.owner, f"{observed.key.name}-members", encode_record(record))


def maintenance_config_map(observed: Observation, state: MaintenanceState) -> names.Manifest:
    """Return the ConfigMap that holds the remediation and maintenance state."""
    name = maintenance_config_map_name(observed.key.name)
    return _config_map(observed.key, observed.owner, name, encode_maintenance_state(state))


def auth_config_map(key: Key, owner: Mapping[str, object], managed: ManagedAuth, settled: str) -> names.Manifest:
    """Return the ConfigMap that records the managed users and roles."""
    return _config_map(key, owner, auth_config_map_name(key.name), encode_managed_auth(managed, settled))


def _config_map(key: Key, owner: Mapping[str, object], name: str, data: Mapping[str, str]) -> names.Manifest:
    metadata = object_metadata(key.namespace, name, names.object_labels(key), owner)
    return names.TEMPLATES.render("config_map", metadata=metadata, data=data)


class ClusterObjects:
    """Builds the manifests of one cluster on demand."""

    _any_peer = False

    def __init__(
        self,
        observed: Observation,
        record: ClusterRecord,
        replicas: int,
        version: Version,
        image: str,
        *,
        awaits_revocation: bool = False,
    ) -> None:
        self._awaits_revocation = awaits_revocation
        self._observed = observed
        self._record = record
        self._replicas = replicas
        self._version = version
        self._image = image
        self._name = observed.key.name
        self._guard = None if record.recovery.standby else learner_guard.desired_guard(observed, version)
        self._labels = names.object_labels(observed.key)
        self._selector = names.pod_selector(observed)

    def __iter__(self) -> Iterator[names.Manifest]:
        yield members_config_map(self._observed, self._record)
        yield self._render("headless_service", metadata=self._metadata(self._name))
        yield self.client_service()
        yield self.budget()
        yield from self.certificates()
        tls = self._observed.tls
        if self._observed.stateful_set is not None or not tls.pending or tls.config.stage == "Issuing":
            yield self.stateful_set()
        if self._observed.monitored:
            yield self.pod_monitor()

    def _metadata(self, name: str, annotations: Mapping[str, str] | None = None) -> dict[str, object]:
        observed = self._observed
        return object_metadata(observed.key.namespace, name, self._labels, observed.owner, annotations)

    def _render(self, file: str, **values: object) -> names.Manifest:
        return names.TEMPLATES.render(file, name=self._name, labels=self._labels, selector=self._selector, **values)

    def certificates(self) -> Iterator[names.Manifest]:
        """Yield the cert-manager Certificates, if the cluster uses cert-manager."""
        observed = self._observed
        target = observed.tls.config.target
        if target.mode == "CertManager" and observed.tls.cert_manager_installed:
            metadata = {field: value for field, value in self._metadata("").items() if field != "name"}
            yield from tls_objects.cert_manager_certificates(observed.key, observed.spec, target, metadata)

    @property
    def closed_to_clients(self) -> bool:
        """Whether the client Service selects no pod."""
        return self._awaits_revocation or is_closed(self._observed, self._record)

    def client_service(self) -> names.Manifest:
        """Return the Service that clients connect to."""
        metadata = self._metadata(f"{self._name}-client")
        selector = self._selector | learner_guard.serving_selector(self._observed, self._version)
        selector |= closing_selector(closed=self.closed_to_clients)
        service = names.TEMPLATES.render("client_service", metadata=metadata, selector=selector)
        return with_service_settings(service, self._observed.spec.service)

    def budget(self) -> names.Manifest:
        """Return a PodDisruptionBudget that preserves quorum. A lone member may move, unless its PVC is terminating."""
        spare = max(0, self._replicas - 1) // 2
        if self._replicas == 1 and not self._observed.ephemeral:
            spare = 1
        pinned = any(holds_last_copy(self._observed, pod.name) for pod in self._observed.pods)
        budget = disruption_budget(self._metadata(self._name), self._selector, 0 if pinned else spare)
        if self._observed.ephemeral or pinned:
            # A pod that is not ready still holds the only copy of its member's data.
            del budget["spec"]["unhealthyPodEvictionPolicy"]
        return budget

    def pod_monitor(self) -> names.Manifest:
        """Return the PodMonitor through which Prometheus discovers the members."""
        port = "metrics" if flags.health_endpoints(self._version).port == METRICS_PORT else "client"
        streams = len(streaming_schedules(self._observed.spec.snapshots))
        return self._render("pod_monitor", metadata=self._metadata(self._name), port=port, streams=streams)

    def stateful_set(self) -> names.Manifest:
        """Return the StatefulSet that runs the members."""
        observed = self._observed
        template = liveness.with_tolerant_probe_annotation(with_pod_metadata(self._pod_template(), observed.spec))
        digest = liveness.template_digest(template)
        kept_digest = liveness.kept_probe_digest(observed, digest)
        if kept_digest == digest:
            template = with_pod_metadata(self._pod_template(earlier_defaults=True), observed.spec)
        annotations = {
            names.VERSION_ANNOTATION: str(self._version),
            names.IMAGE_ANNOTATION: self._image,
            **self._pvc_spec_annotation(),
            **({} if observed.tls.config == TLS_OFF else {TLS_ANNOTATION: encode_tls_config(observed.tls.config)}),
            **self._quota_annotation(),
            **({liveness.KEPT_PROBE_ANNOTATION: kept_digest} if kept_digest else {}),
        }
        return self._render(
            "stateful_set",
            metadata=self._metadata(self._name, annotations),
            replicas=self._replicas,
            template=learner_guard.with_guard_metadata(template, self._guard, self._version),
            claim=None if observed.ephemeral else self._pvc_template(),
            when_deleted=observed.spec.storage.when_deleted,
            claim_annotations=self._pvc_annotations(),
        )

    def _pvc_annotations(self) -> dict[str, str]:
        if (live := self._observed.stateful_set) is not None:
            return live.pvc_annotations  # the PVC template is immutable
        return {
            **template_annotations(None),
            **({TLS_ANNOTATION: PVC_PEER_TLS} if self._observed.tls.config.peer else {}),
            **self._quota_annotation(),
        }

    def _quota_annotation(self) -> dict[str, str]:
        derived = self._record.default_quota
        return {names.QUOTA_ANNOTATION: str(derived)} if derived else {}

    def _token(self) -> str:
        """A recreated resource has a new UID, which must not restart the members."""
        live = self._observed.stateful_set
        return (live.token if live is not None else "") or f"{self._observed.key.name}-{self._observed.meta.uid}"

    def _pvc_spec_annotation(self) -> dict[str, str]:
        """Record the PVC spec that the StatefulSet was created for. Like the PVC template, it never changes."""
        stateful_set = self._observed.stateful_set
        requested = (
            stateful_set.requested_claim_spec if stateful_set is not None else pvc_spec(self._observed.spec.storage)
        )
        if self._observed.ephemeral or requested is None:
            return {}
        return {names.PVC_SPEC_ANNOTATION: msgspec.json.encode(requested, order="sorted").decode()}

    def _pvc_template(self) -> JsonDict:
        """Return the desired PVC template, or the existing one if it differs, because the field is immutable."""
        desired = pvc_spec(self._observed.spec.storage)
        stateful_set = self._observed.stateful_set
        if stateful_set is None:
            return new_pvc_template(self._observed)
        if stateful_set.claim_spec is None or is_superset(stateful_set.claim_spec, desired):
            return desired
        return stateful_set.claim_spec

    def _pod_template(self, *, earlier_defaults: bool = False) -> names.Manifest:
        """With `earlier_defaults`, it has the liveness probe and the placement of 0.3.0."""
        observed = self._observed
        user = with_metrics_listener(observed.spec.pod_template)
        derived = self._record.default_quota
        options = with_frequent_snapshots(self._version, quota.with_derived_quota(observed.spec, derived), self._record)
        restoring = containers.restore_in_template(self._record.recovery) is not None and not observed.ephemeral
        check_at_start = containers.CHECK_AT_START if restoring else "true"
        domain = names.member_domain(observed.key.name, observed.key.namespace, observed.spec.cluster_domain)
        tls = observed.tls.config.mounted
        generated = self._render(
            "pod",
            image=self._image,
            domain=domain,
            token=self._token(),
            restoring=restoring,
            flags=[
                *flags.etcd_flags(self._version, options, frozenset(etcd_env(user)), check_at_start),
                *quota.wal_flags(observed.spec, derived),
                *tls_objects.tls_flags(tls, self._version, observed.key, observed.spec, any_peer=self._any_peer),
            ],
            peer_scheme=observed.tls.config.peer_scheme,
            listen_client_urls=tls_objects.client_urls(tls, "0.0.0.0"),  # noqa: S104 - the pod's own addresses
            advertise_client_urls=tls_objects.client_urls(tls, f"$(POD_NAME).{domain}"),
            annotations=tls_objects.member_annotations(observed.tls),
            mounts=tls_objects.member_mounts(observed.tls),
            volumes=[*tls_objects.member_volumes(observed.tls), *([_EMPTY_DIR] if observed.ephemeral else [])],
            health=flags.health_endpoints(self._version, secured=bool(tls.server), earlier_probe=earlier_defaults),
            anti_affinity=None if earlier_defaults else preferred_anti_affinity(self._selector),
            readiness=learner_guard.probe_timing(observed, self._guard, self._version),
            resources=spec_resources(observed.spec),
            pod_security=pod_security(names.RUN_AS_USER),
            container_security=container_security(),
        )
        if self._record.recovery.standby and (standby := observed.spec.standby) is not None:
            return follower_pod(
                merge_pod_template(generated, user), observed, standby, self._version, self._member_user
            )
        if (active := containers.restore_in_template(self._record.recovery)) is not None:
            pod = merge_pod_template(self._with_restore(generated, active), user)
            if active.staged:
                return pod
            return with_job_access(pod, containers.FETCH_CONTAINER, observed.spec.jobs, active.destination)
        if containers.cleans_up_at_start(observed, self._record.recovery):
            generated = containers.with_cleanup_container(
                generated, self._restore_image(), self._member_user, self._restore_resources()
            )
        return merge_pod_template(generated, user)

    def _with_restore(self, pod: names.Manifest, active: ActiveRestore) -> names.Manifest:
        observed = self._observed
        urls = [names.peer_url(observed, i) for i in range(len(active.members))]
        return containers.with_restore_containers(
            pod,
            active,
            name=observed.key.name,
            image=self._image,
            operators_image=self._restore_image(),
            version=self._version,
            urls=urls,
            user=self._restore_user(),
            resources=self._restore_resources(),
        )

    @property
    def _member_user(self) -> Mapping[str, object]:
        return container_user(self._observed.spec.pod_template, names.CONTAINER)

    def _restore_user(self) -> Mapping[str, object]:
        """Release 0.1.0 set no user. Adding one to its finished restore would replace the ephemeral members."""
        live = self._observed.stateful_set
        user = self._member_user
        if self._record.recovery.restoring is None and live is not None and live.restore_image:
            return user if is_superset(live.restore_security, user) else {}
        return user

    def _restore_resources(self) -> Mapping[str, object]:
        """A finished restore keeps its resources, for the same reason as its image."""
        live = self._observed.stateful_set
        if self._record.recovery.restoring is None and live is not None and live.restore_resources:
            return live.restore_resources
        return restore_resources(self._observed.spec)

    def _restore_image(self) -> str:
        """A finished restore keeps its image, or every operator upgrade would replace the ephemeral members."""
        live = self._observed.stateful_set
        if self._record.recovery.restoring is None and live is not None and live.restore_image:
            return live.restore_image
        return self._observed.restores.image


def is_superset(present: object, desired: object) -> bool:
    """Whether `present` contains all of `desired`. Quantities are compared by value, so 1Gi equals 1024Mi."""
    if isinstance(desired, Mapping):
        return isinstance(present, Mapping) and all(is_superset(present.get(k), v) for k, v in desired.items())
    if present == desired:
        return True
    try:
        return parse_quantity(str(present)) == parse_quantity(str(desired))
    except QuantityError:
        return False
