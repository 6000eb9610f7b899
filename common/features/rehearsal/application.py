"""What an application supplies for the reconciler of its rehearsal kind."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from common.control.admission import Admission, Operation
from common.control.operator import World
from common.control.plan import Reason
from common.features.backups.api import StorageLocation
from common.features.rehearsal.isolation import CopySpec, Isolation
from common.features.rehearsal.values import CheckAccess, Comparison, RestoredBackup
from common.json_types import JsonDict, JsonMapping
from common.resources.kind import CustomResource, Kind
from common.workload.manifests import to_unstructured
from common.workload.network.egress import Endpoint


@dataclass(frozen=True, kw_only=True)
class RehearsalApplication[SourceT = Any]:
    """Specs are plain values in the form of the first cluster kind. The resources have the spec in effect.

    Each function that takes the World can fail the rehearsal by raising Refused.
    """

    operator: str
    kind: Kind
    cluster_kinds: tuple[Kind, ...]
    """The kinds that the original can have. The copy has the first."""
    current_spec: Callable[[CustomResource, World], object]
    """Returns the spec that the original runs, with the type of the rehearsal's `template`."""
    version: Callable[[JsonMapping], str]
    """Returns the version that a spec asks for."""
    source: Callable[[CustomResource, World], Awaitable[SourceT | Reason]]
    """Returns where the original's backups are, or why the rehearsal fails, such as NO_BACKUP."""
    destinations: Callable[[CustomResource, SourceT, World], Iterable[StorageLocation]]
    """Returns the destinations that the copy of this original reads. Its pods can reach no other."""
    isolate: Callable[[JsonDict, SourceT, Isolation], CopySpec]
    """Turns the current or the edited spec, which it may modify, into that of a harmless copy that restores `source`.

    The copy's PVCs and Secrets must be deleted with it. Pure. Raises Refused if no harmless copy is possible.
    """
    restored: Callable[[CustomResource, World], RestoredBackup | Reason | None]
    """Returns the proof that a copy has the data of a backup, or why it never will. None while it is being restored."""
    fingerprint: Callable[[CustomResource, JsonMapping | None, World], Awaitable[JsonDict | Reason]]
    """Reads a small summary of a Ready copy's data. After the edit, it gets the summary from before.

    Returns a reason to be asked again, such as a server that is unreachable or does not run the spec's version yet.
    """
    compare: Callable[[JsonMapping, JsonMapping], Comparison]
    """Compares the fingerprints from before and after the edit. Pure."""
    check_access: Callable[[CustomResource, World], CheckAccess]
    blocker: Callable[[Admission, World], Operation | None]
    """The application's `Operator.blocker`."""
    server_error: Callable[[str], str] = lambda output: ""
    """Picks the cause from the last output of a crashed container. Without a result, its last lines are reported."""
    is_expected_exit: Callable[[str], bool] = lambda output: False
    """Whether a container with this last output exited by design, such as a member that was removed."""
    failure_reasons: frozenset[str] = frozenset()
    """Reasons of a copy's conditions that fail the rehearsal although the copy is not Stalled, such as a rollback."""
    unsettled: Callable[[CustomResource, World], Reason | None] | None = None
    """For a kind without the Ready condition: returns why a copy is not healthy on its current generation."""
    prepare: Callable[[CustomResource, CustomResource, World], Awaitable[Sequence[str] | Reason]] | None = None
    """Given the original and its restored copy, writes to the copy what the restore omits. It must be idempotent.

    Returns what that leaves unchecked, or a reason to be called again.
    """
    diagnose: Callable[[CustomResource, World], Awaitable[str]] | None = None
    """Asks an edited copy that is not healthy why it never will be. Returns an empty string if it still may."""
    downloads: Callable[[JsonMapping, Sequence[StorageLocation]], Iterable[Endpoint]] = lambda spec, destinations: ()
    """Returns what else the pods of a spec connect to in order to start, such as the sites of plugins. Pure."""
    operator_pods: str = ""
    """The label `app.kubernetes.io/name` of the operator's pods, if it is not `operator`."""
    plain_spec: Callable[[Any], JsonDict] = to_unstructured
    """Converts the rehearsal's `template` to plain values."""
