"""Removes from a spec what would let a copy harm the original, as far as that is the same in all applications. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field

from msgspec import Struct

from common.features.backups.job_settings import JOB_CONTAINER
from common.features.rehearsal.pod_isolation import isolate_pod_spec, users_init_containers
from common.json_types import JsonDict, JsonMapping
from common.resources.kind import CustomResource
from common.workload.network.policies import ISOLATED
from common.workload.pod_credentials import REMEDY, Trust, drop_service_account, limit_credentials
from common.workload.pod_template import as_mapping, as_mappings

_ANNOUNCING_DOMAINS = (
    "external-dns.alpha.kubernetes.io",
    "external-dns.kubernetes.io",
    "prometheus.io",
    "ad.datadoghq.com",
    "consul.hashicorp.com",
    "service.cilium.io",
    "tailscale.com",
    "cni.projectcalico.org",
    "cni.cncf.io",
    "ovn.kubernetes.io",
    "dapr.io",
    "backup.velero.io",
    "argocd.argoproj.io",
    "fluxcd.io",
    "helm.sh",
    "kapp.k14s.io",
)
"""Through these labels and annotations, another system would address, publish, scrape, back up or claim the copy."""
CLAIM_SOURCES = ("volumeName", "selector", "dataSource", "dataSourceRef")
INTERNAL_SERVICE_FIELDS = ("ipFamilyPolicy", "ipFamilies")


class CopySpec(Struct, frozen=True, kw_only=True):
    """The cluster resource of a copy."""

    spec: JsonDict
    annotations: Mapping[str, str] = {}
    labels: Mapping[str, str] = {}
    pod_labels: tuple[Mapping[str, str], ...]
    """The labels that the operator generates, for each type of pod. No existing Service may select such a pod."""


@dataclass(kw_only=True)
class Isolation:
    """Isolates the parts of one spec, and collects what that leaves unchecked. Paths start with `spec.`."""

    original: CustomResource
    copy_name: str
    members: int | None = None
    current: JsonMapping = field(default_factory=dict)
    """The spec that the original runs."""
    edited: JsonMapping = field(default_factory=dict)
    """The rehearsal's template. Admission policies have checked only this spec against its author."""
    has_check: bool = False
    selected_labels: Collection[str] = ()
    """The keys of the labels by which something would select the copy's pods."""
    trust: Trust = field(default_factory=Trust)
    pull_secrets: Sequence[JsonMapping] = ()
    """Those that the original's pods have, which may come from their ServiceAccount."""
    unchecked: list[str] = field(default_factory=list)
    kept_labels: list[Mapping[str, str]] = field(default_factory=list)
    """The user's labels that each part still has."""

    def note(self, message: str) -> None:
        """Report a difference from the original, as a sentence without a full stop."""
        if message not in self.unchecked:
            self.unchecked.append(message)

    def shared_fields(self, spec: JsonDict) -> None:
        """Isolate the fields that the specs of several applications share, in place."""
        self.drop(spec, ("paused", "hibernated", "maintenanceWindows"), "the edit is applied at once")
        for name in ("rehearsal", "rebalancing"):
            spec.pop(name, None)
        spec["jobs"] = self.jobs(spec.get("jobs"))
        if "service" in spec:
            spec["service"] = self.service(spec["service"])
        if "commonMetadata" in spec:
            spec["commonMetadata"] = self.metadata(spec["commonMetadata"], "spec.commonMetadata")

    def size(self, requested: int, path: str) -> int:
        """Return the copy's number of members."""
        if self.members is None or requested <= self.members:
            return requested
        effects = "replication, failover and mixed versions" if self.members == 1 else "capacity and timing"
        self.note(f"{path} is {self.members} instead of {requested}, so {effects} are not checked")
        return self.members

    def metadata(self, metadata: JsonMapping | None, path: str) -> JsonDict:
        """Return the labels and annotations that the copy's pods may have, such as those of `commonMetadata`."""
        kept: JsonDict = {}
        for part, selected in (("labels", self.selected_labels), ("annotations", ())):
            entries = as_mapping(as_mapping(metadata).get(part))
            dropped = sorted(key for key in entries if key in selected or announces(key))
            if dropped:
                self.note(f"{path}.{part} lacks {', '.join(dropped)}, so that nothing takes the copy for the original")
            if withheld := sorted(filter(self.trust.withholds, entries)):
                self.note(f"{path}.{part} lacks {', '.join(withheld)}, {REMEDY}")
            if entries:
                kept[part] = {key: value for key, value in entries.items() if key not in (*dropped, *withheld)}
        self.kept_labels.append(kept.get("labels", {}))
        return kept

    def pod_metadata(self, metadata: JsonMapping | None, path: str) -> JsonDict:
        """Like `metadata`, with the label by which the rehearsal's NetworkPolicies select a pod."""
        kept = self.metadata(metadata, path)
        return {**kept, "labels": {**kept.get("labels", {}), ISOLATED: self.copy_name}}

    def service_account(self, spec: JsonDict, path: str = "spec") -> None:
        """Remove a ServiceAccount that is set outside a pod spec, in place, unless the copy needs it."""
        for difference in drop_service_account(spec, self.trust):
            self.note(f"{path}.{difference}")

    def pod_spec(self, spec: JsonMapping, path: str, containers: Collection[str]) -> JsonDict:
        """Return a harmless pod spec, with unknown fields unchanged. `containers` names the operator's containers."""
        isolated = deepcopy(dict(spec))
        differences = [
            *limit_credentials(isolated, users_init_containers(isolated, containers), self.trust),
            *isolate_pod_spec(isolated, containers),
        ]
        for difference in differences:
            self.note(f"{path}.{difference}")
        if self.pull_secrets and not isolated.get("imagePullSecrets"):
            isolated["imagePullSecrets"] = list(self.pull_secrets)
        for volume in as_mappings(isolated.get("volumes")):
            if isinstance(claim := as_mapping(volume.get("ephemeral")).get("volumeClaimTemplate"), dict):
                claim["spec"] = self.claim_spec(as_mapping(claim.get("spec")), f"{path}.volumes[{volume.get('name')}]")
        return isolated

    def pod_template(self, template: JsonMapping | None, path: str, containers: Collection[str]) -> JsonDict:
        """Return a harmless `podTemplate`. `containers` names the operator's containers."""
        template = template or {}
        parts = {
            "metadata": self.pod_metadata(template.get("metadata"), f"{path}.metadata"),
            "spec": self.pod_spec(as_mapping(template.get("spec")), f"{path}.spec", containers),
        }
        return {name: part for name, part in parts.items() if part}

    def jobs(self, settings: JsonMapping | None, path: str = "spec.jobs") -> JsonDict:
        """Return harmless settings of the Jobs that restore the copy."""
        settings = settings or {}
        template = self.pod_template(settings.get("podTemplate"), f"{path}.podTemplate", (JOB_CONTAINER,))
        return {**settings, "podTemplate": template}

    def service(self, settings: JsonMapping | None, path: str = "spec.service") -> JsonDict:
        """Return the settings of a Service that only the Kubernetes cluster reaches, and that no monitor selects."""
        settings = settings or {}
        if settings.get("type", "ClusterIP") != "ClusterIP" or settings.get("annotations") or settings.get("labels"):
            self.note(f"{path} is a plain ClusterIP Service, so access from outside is not checked")
        return {name: settings[name] for name in INTERNAL_SERVICE_FIELDS if name in settings}

    def claim_spec(self, spec: JsonMapping | None, path: str) -> JsonDict:
        """Return the spec of a PVC that gets a new, empty volume."""
        spec = spec or {}
        for name in filter(spec.get, CLAIM_SOURCES):
            self.note(f"{path}.{name} is not set, so that the copy gets new volumes")
        return {name: value for name, value in spec.items() if name not in CLAIM_SOURCES}

    def drop(self, spec: JsonDict, names: Iterable[str], consequence: str, path: str = "spec") -> None:
        """Remove fields in place, and report those that were set. `consequence` follows the word "so"."""
        for name in names:
            if spec.pop(name, None):
                self.note(f"{path}.{name} is not set, so {consequence}")


def announces(key: str) -> bool:
    """Whether a label or annotation makes another system address, publish, scrape, back up or claim an object."""
    domain = f".{key.rpartition('/')[0]}"
    return any(domain.endswith(f".{known}") for known in _ANNOUNCING_DOMAINS)
