"""What the pipeline asks of an application. Pure."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable, Sequence
from enum import Enum, auto
from typing import Any, ClassVar

from msgspec import Struct

from common.control.admission import OperationType
from common.control.key import Key
from common.control.plan import Plan, Reason, Refused
from common.features.backups.driver import Backups
from common.features.certificates.lifecycle import Certificates
from common.features.rebalance.rules import Imbalance
from common.features.resize.application import ResizeApplication
from common.features.resize.observation import Resizes
from common.features.volumes.observation import Volumes
from common.operations.gate import Gate
from common.operations.settings import Operations


class Cluster(Struct, frozen=True, kw_only=True):
    """The part of an observation that the shared features need."""

    key: Key
    now: float
    paused: bool
    operations: Operations
    pods: Sequence[str]
    """The names of the members' pods that exist."""
    is_complete: bool = False
    """Whether every desired member has a ready pod."""
    imbalance: Imbalance | None = None
    backups: Backups[Any, Any] | None = None
    """None if the cluster has no schedules of its own."""
    resizes: Resizes = Resizes()
    resize_driver: ResizeApplication | None = None
    """None if the application does not resize its pods in place."""


class State(Enum):
    """What a reconcile does."""

    PAUSED = auto()
    """It changes nothing, but backups go on."""
    REJECTED = auto()
    """It takes only the safeguards. The core then reconciles the last accepted spec, if there is one."""
    PREPARING = auto()
    """It takes the steps that precede the objects, as in a new cluster."""
    HIBERNATED = auto()
    """It applies the objects, and runs no rule: the pods are stopping, stopped or about to start."""
    RUNNING = auto()
    """It applies the objects, and runs the rules."""


class Outcome(Struct, frozen=True, kw_only=True):
    """What a reconcile has decided, before its status is built."""

    state: State
    work: Plan
    gate: Gate
    rejection: Refused | None = None
    """Why the spec is not valid. A paused one is rejected only once the pause ends."""
    deferred: tuple[str, ...] = ()
    """The work for which rules wait for a maintenance window."""
    is_stopped: bool = False
    """Whether the pods are missing on purpose."""

    @property
    def is_halted(self) -> bool:
        """Whether a pause or a rejected spec keeps the operator from acting."""
        return self.state in (State.PAUSED, State.REJECTED)

    @property
    def is_accepted(self) -> bool:
        """Whether the spec is valid and in effect."""
        return not (self.is_halted or self.work.provisional)


class Application(ABC):
    """An application's knowledge about one observed cluster. The methods are in the order of the pipeline's calls.

    All are pure. Up to `full_gate`, each can reject the spec by raising Refused.
    """

    independent_operations: ClassVar[tuple[OperationType, ...]] = ()
    """The application's operations that go on while the spec is rejected."""
    rebalancing_setting: ClassVar[str] = "spec.rebalancing"

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    @abstractmethod
    def validate(self) -> None:
        """Raise Refused if the spec cannot be carried out."""

    def safeguards(self, state: State) -> Plan | None:
        """Return what must be done even in this state, such as the renewal of certificates. It goes first."""
        return None

    def prepare(self) -> Plan | None:
        """Return what precedes the objects and the rules, such as a search for backups."""
        return None

    @abstractmethod
    def base_gate(self, *, is_valid: bool) -> Gate:
        """Return the operations that can delay another, as far as a spec that is not valid shows them."""

    def rules(self) -> Iterable[Plan | None]:
        """Yield the results of the rules in their order. The first plan is carried out."""
        return ()

    @abstractmethod
    def objects(self, state: State, decision: Plan) -> Plan:
        """Return the steps that apply the desired objects. They precede those of `decision`, the rule that acts."""

    def independent_rules(self, state: State) -> Iterable[Plan | None]:
        """Yield the results of the rules that neither wait for nor delay any other."""
        return ()

    def certificates(self, state: State) -> Certificates | None:
        """Return the certificates to publish and to report, if there are any. The spec may not be valid."""
        return None

    def may_resume(self) -> bool:
        """Whether stopped members may start. They may need new certificates first."""
        return True

    @abstractmethod
    def volumes(self) -> Volumes:
        """Return the groups of members, and how full their volumes are. The spec may not be valid."""

    @abstractmethod
    def full_gate(self, work: Plan) -> Gate:
        """Return its operations that are requested or under way, including those that `work` starts."""

    def explain(self, outcome: Outcome) -> Iterable[Reason]:
        """Return why the cluster does not match its spec, the most important reason first."""
        return outcome.work.reasons

    @abstractmethod
    def health(self, outcome: Outcome) -> Plan[Any] | None:
        """Return the conditions, status and metrics of the members; None if a rejected spec does not allow that.

        Mark the plan as `refused` if it lacks conditions, and as `provisional` if it repeats the reported ones.
        """

    def missing_pvcs(self) -> Sequence[str]:
        """Return the PVCs of stopped members that held data and are gone."""
        return ()

    def findings(self, outcome: Outcome, health: Plan[Any]) -> Iterable[Plan | None]:
        """Yield what the application's other subjects report, such as problems with its users."""
        return ()
