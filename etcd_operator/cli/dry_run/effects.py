"""Collects what the steps of a dry run mean for pods and data. Pure."""

from __future__ import annotations

from common.certificates.calls import IssueCertificates, RotateCa
from common.control.objects.storage import GrowClaim
from common.engine.forecast.result import DataLoss, Forecast, Restart
from common.sdk import POD, PVC, STATEFUL_SET, Apply, Delete, Step
from etcd_operator.cli.dry_run.known_calls import CertificateCall, InertCall, KnownCall, MembershipCall
from etcd_operator.cli.dry_run.model import Model
from etcd_operator.observation import calls
from etcd_operator.observation.calls import RecordPeerTls
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ObservedPod
from etcd_operator.rules.state.record import holds_removed_member_data

MIN_VOTERS_WITHOUT_OUTAGE = 3


class Effects:
    """The effects so far."""

    def __init__(self, observed: Observation) -> None:
        self.messages: list[str] = []
        self.unknown: list[str] = []
        self._handover = "" if observed.leader is None else "; the leader, which hands over first"
        self._restarts: list[Restart] = []
        self._added: list[str] = []
        self._removed: list[str] = []
        self._losses: list[DataLoss] = []
        self._expanded: dict[str, str] = {}
        self._expandable = bool(observed.storage_classes.expandable)
        self._former_leader = ""
        replicas = 0 if observed.operations.hibernation.stopped else observed.replicas
        self._known = {*(pod.name for pod in observed.pods), *map(observed.pod_name, range(replicas))}

    def __len__(self) -> int:
        return len(self._restarts) + len(self._added) + len(self._removed) + len(self._losses)

    def step(self, step: Step, action: Apply | Delete | KnownCall, model: Model) -> None:
        """Record a step before the model takes its action."""
        observed = model.observed
        match action:
            case Delete(kind=POD.kind, name=name) | calls.RestartMember(pod=name):
                if (pod := observed.pod(name)) is not None and _has_member_data(observed, name):
                    self._restart(pod, step, model)
            case Delete(kind=PVC.kind, name=name) if not any(c.name == name and c.waits for c in observed.claims):
                self._losses.append(DataLoss(PVC.kind, name, step.why, replicated=True))
            case GrowClaim(claim=name, size=size):
                self._expanded[name] = size
            case calls.MoveLeader() if observed.leader is not None:
                self._former_leader = observed.leader.pod
            case calls.ChangeAuth(differences=differences) if differences:
                self.messages.append(f"{step.why}.")
            case IssueCertificates(instead_of=replaced) if any(replaced):
                self.messages.append(f"{step.why}; this restarts no member.")
            case Delete(kind=PVC.kind | STATEFUL_SET.kind) | calls.CreateRootPassword() | RotateCa():
                self.messages.append(f"{step.why}.")
            case _:  # mypy rejects this assignment for a known call that is neither reported above nor listed here
                _unreported: Apply | Delete | InertCall | MembershipCall | CertificateCall | RecordPeerTls = action

    def pods_changed(self, before: Observation, after: Observation) -> None:
        """Record the pods that the StatefulSet added or removed."""
        self._added += [pod.name for pod in after.pods if pod.name not in self._known]
        self._known.update(self._added)
        for pod in sorted(before.pods, key=lambda p: -p.ordinal):
            if after.pod(pod.name) is None and pod.ordinal >= after.spec.size:
                self._removed.append(pod.name)
                if self._former_leader == pod.name:
                    self.messages.append(f"Leadership moves away from {pod.name} before it is removed.")
                if before.ephemeral:
                    self._losses.append(DataLoss(POD.kind, pod.name, "Its emptyDir goes with the pod", replicated=True))

    def _restart(self, pod: ObservedPod, step: Step, model: Model) -> None:
        observed = model.observed
        why = _restart_cause(pod, model) or step.why
        if self._former_leader == pod.name:
            why += self._handover
            self._former_leader = ""
        self._restarts.append(Restart(pod.name, why, len(self._restarts) + 1))
        member = observed.member_of(pod.name)
        pvc = observed.pvc_of(pod.name)
        if observed.ephemeral and observed.bootstrapped:
            why = "Its emptyDir goes with the pod, which rejoins as a new member"
            self._losses.append(DataLoss(POD.kind, pod.name, why, replicated=True))
        elif member is not None and pvc is not None and pvc.terminating:
            why = f"It is being deleted, and only pod {pod.name} keeps it"
            self._losses.append(DataLoss(PVC.kind, pvc.name, why, replicated=True))
        if member is not None and member.alive and len(observed.voters) < MIN_VOTERS_WITHOUT_OUTAGE:
            self.messages.append("With fewer than three members, the cluster is unavailable during each restart.")

    def forecast(self) -> Forecast:
        """Return the effects."""
        messages = list(self.messages)
        if self._expanded:
            condition = "" if self._expandable else ", if their StorageClass allows it"
            size = next(iter(self._expanded.values()))
            messages.insert(0, f"The PVCs {', '.join(self._expanded)} expand to {size}{condition}.")
        if len({restart.pod for restart in self._restarts}) < len(self._restarts):
            messages.append("There is more than one rollout. The order of a later one depends on who leads by then.")
        return Forecast(
            restarts=tuple(self._restarts),
            added=tuple(self._added),
            removed=tuple(self._removed),
            data_loss=tuple({(loss.kind, loss.name): loss for loss in self._losses}.values()),
            messages=tuple(dict.fromkeys(messages)),
            unknown=tuple(dict.fromkeys(self.unknown)),
        )


def _has_member_data(observed: Observation, pod: str) -> bool:
    """False for an empty pod that is only recreated so that it can join, which belongs to the same replacement."""
    member = observed.member_of(pod)
    if member is not None:
        return member.started
    return not observed.has_quorum or holds_removed_member_data(observed, pod)


def _restart_cause(pod: ObservedPod, model: Model) -> str:
    stateful_set = model.observed.stateful_set
    if stateful_set is None or not pod.outdated:
        return ""
    if (running := model.versions.get(pod.name)) not in (None, stateful_set.version):
        return f"etcd {running} to {stateful_set.version}"
    if stateful_set.terms.stage in ("Preparing", "Encrypting"):
        return "It loads its certificates" if stateful_set.terms.stage == "Preparing" else "It switches to peer TLS"
    if stateful_set.trust not in ("", pod.trust):
        return "The trusted CAs change"
    if pod.restarts_for_watches:
        return "It may serve a watch of a client whose access is revoked"
    return "A rollout is under way" if model.pod_templates[pod.name] is None else "The pod template changes"
