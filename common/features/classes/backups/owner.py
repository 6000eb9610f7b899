"""Decides which Kubernetes cluster owns the folder of a namespace. Pure.

Two Kubernetes clusters that apply the same class compute the same folder and the same key for a namespace's name.
"""

from collections.abc import Collection, Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.lineage.model import Branch
from common.features.classes.backups.api import ClassRetirement
from common.resources.kind import CustomResource, Kind

FOLDER_TAKEN = "FolderTaken"


class FolderOwner(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The record of a folder. The names of the fields are stored."""

    kubernetes_cluster: str
    """The UID of its namespace kube-system, which a rotation of the CA does not change."""
    decided: bool = False
    """Whether a class has named it. Otherwise it was the first to ask."""
    used_decisions: tuple[str, ...] = ()
    """Each class that has named its own Kubernetes cluster, and still does as far as is known."""


class Decision(Struct, frozen=True):
    """What a class says about its folders. It waits for no rollout."""

    class_name: str
    """With its kind, such as `EtcdClass standard`."""
    owner: str | None
    """Empty if the field is not set, and None if the class is missing or invalid."""
    retired: tuple[ClassRetirement, ...] = ()
    all_classes: tuple[Decision, ...] = ()
    """What each class of its kind says, if that is known."""

    @classmethod
    def of(cls, cluster_class: CustomResource) -> Decision:
        """Return what a class says."""
        name = f"{cluster_class.kind.resource.kind} {cluster_class.metadata.name}"
        spec = cluster_class.spec
        return cls(name, None) if spec is None else cls(name, spec.backup_owner or "", tuple(spec.retired))

    def among(self, classes: Iterable[CustomResource]) -> Decision:
        """Add all classes of its kind."""
        return replace(self, all_classes=tuple(map(Decision.of, classes)))

    def of_other(self, class_name: str) -> Decision | None:
        """Return what another class of its kind says, if that is known. One that is gone retires nothing."""
        is_of_kind = class_name.partition(" ")[0] == self.class_name.partition(" ")[0]
        if not (self.all_classes and is_of_kind) or class_name == self.class_name:
            return None
        other = next((one for one in self.all_classes if one.class_name == class_name), Decision(class_name, ""))
        return None if other.owner is None else other


def class_decision(class_kind: Kind, name: str, found: CustomResource | None) -> Decision:
    """Return the decision of the class with this name."""
    return Decision(f"{class_kind.resource.kind} {name}", None) if found is None else Decision.of(found)


class Claimant(Struct, frozen=True, kw_only=True):
    """A cluster that asks for a folder."""

    kubernetes_cluster: str
    site: str
    """What Jobs record for that Kubernetes cluster: a digest of its present CA."""
    uid: str
    decision: Decision

    @property
    def decision_id(self) -> str:
        """The entry in `used_decisions`."""
        return f"{self.decision.class_name} in {self.kubernetes_cluster}"

    @property
    def is_named(self) -> bool:
        """Whether its class names this Kubernetes cluster."""
        return self.decision.owner == self.kubernetes_cluster


def after_decision(recorded: FolderOwner | None, claimant: Claimant) -> FolderOwner | None:
    """Return the record once the claimant's class has had its say.

    A decision takes a folder only once. Otherwise a Kubernetes cluster that comes back after a disaster, with a class
    that is out of date, and its replacement would take the folder from each other in turn.
    """
    used = set(recorded.used_decisions if recorded else ())
    if claimant.is_named and claimant.decision_id not in used:
        decisions = tuple(sorted({*used, claimant.decision_id}))
        return FolderOwner(kubernetes_cluster=claimant.kubernetes_cluster, decided=True, used_decisions=decisions)
    if recorded is not None and claimant.decision.owner is not None and not claimant.is_named:
        return replace(recorded, used_decisions=tuple(sorted(used - {claimant.decision_id})))
    return recorded


def were_written_here(histories: Collection[Sequence[Branch]], claimant: Claimant) -> bool:
    """Whether the branch records of each cluster in a folder name this Kubernetes cluster, and no other.

    A resource never leaves its Kubernetes cluster, so all sites of one are that cluster before and after a new CA.
    """
    records = [record for history in histories for record in history if record.site]
    sites = {claimant.site}
    while True:
        uids = {claimant.uid, *(record.owner.uid for record in records if record.site in sites)}
        earlier = {record.site for record in records if record.owner.uid in uids} - sites
        if not earlier:
            break
        sites |= earlier
    all_have_sites = all(any(record.site for record in history) for history in histories)
    return all_have_sites and all(record.site in sites for record in records)


def refusal(recorded: FolderOwner | None, claimant: Claimant, url: str) -> str:
    """Return why a folder is not the claimant's, and how it gets it."""
    class_name = claimant.decision.class_name
    if recorded is not None:
        cause = f"{url} belongs to Kubernetes cluster {recorded.kubernetes_cluster}"
    elif claimant.decision.owner:
        cause = f"{class_name} gives {url} to Kubernetes cluster {claimant.decision.owner}"
    else:
        cause = f"{url} has backups that are not known to come from this Kubernetes cluster"
    if claimant.is_named:
        remedy = f"remove backupOwner from {class_name}, wait until this message changes, and set it again"
    else:
        remedy = f"set backupOwner: {claimant.kubernetes_cluster} in {class_name}"
    return (
        f"{cause}. To keep the two apart, give this one's class another destination. "
        f"To hand the folders over to this one, {remedy}"
    )
