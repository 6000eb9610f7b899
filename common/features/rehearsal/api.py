"""The fields that the rehearsal kinds of all applications share."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.features.backups.one_time.kinds import MESSAGE_COLUMN, PHASE_COLUMN
from common.kube.resource import Resource
from common.resources.fields import (
    CompletionTime,
    Conditions,
    Embedded,
    Image,
    ObservedGeneration,
    StartTime,
    StatusMessage,
    doc,
)
from common.resources.kind import AGE_COLUMN, Column, Kind, OneShot, Readiness, ValidationRule

FAMILY = "rehearsal"
CHECK_CONTAINER = "check"
DEFAULT_DEADLINE_SECONDS = 4 * 3600
HEALTHY_SECONDS = 30
"""How long a copy must stay healthy after the edit."""

PENDING = "Pending"
RESTORING = "Restoring"
APPLYING = "Applying"
VERIFYING = "Verifying"
CHECKING = "Checking"
CLEANING_UP = "CleaningUp"
SUCCEEDED = "Succeeded"
FAILED = "Failed"
RUNNING = "Running"
SKIPPED = "Skipped"
STEP_NAMES = {RESTORING: "Restore", APPLYING: "Apply", VERIFYING: "Verify", CHECKING: "Check", CLEANING_UP: "CleanUp"}
"""The step of each phase, in order."""


class RehearsalCheck(Struct, rename="camel", frozen=True, kw_only=True):
    """A Job that tests the copy after the edit. Its environment has the copy's address and credentials."""

    image: Annotated[Image, doc("Image of the container. The check passes if it exits with code 0.")]
    command: Annotated[list[str], doc("Entrypoint. Defaults to that of the image."), Meta(max_length=256)] = []
    args: Annotated[list[str], doc("Arguments of the entrypoint."), Meta(max_length=256)] = []
    pod_template: Annotated[
        Embedded, doc("Strategic merge patch for the pod template of the Job. The container is named check.")
    ] = {}


class RehearsalOptions(Struct, rename="camel", frozen=True, kw_only=True):
    """How to rehearse. The spec of a rehearsal kind adds the name of the cluster and `template`."""

    members: Annotated[
        Annotated[int, Meta(ge=1, le=1000)] | None,
        doc("Largest number of members of the copy. Defaults to as many as the original has."),
    ] = None
    check: RehearsalCheck | None = None
    deadline_seconds: Annotated[
        int,
        doc("Time after which the rehearsal fails and its copy is removed. Defaults to 4 hours."),
        Meta(ge=30, le=604800),
    ] = DEFAULT_DEADLINE_SECONDS


class RehearsalStep(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """One step of a rehearsal."""

    name: Annotated[str, doc("Restore, Apply, Verify, Check or CleanUp.")]
    result: Annotated[str, doc("Running, Succeeded, Failed or Skipped.")]
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    duration_seconds: Annotated[int | None, doc("How long the step took.")] = None
    message: Annotated[str, doc("What the step found, or why it failed or was skipped.")] = ""


class RehearsalStatus(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Observed state of the rehearsal."""

    phase: Annotated[
        str,
        doc("Pending, Restoring, Applying, Verifying, Checking, CleaningUp, and then Succeeded or Failed."),
    ] = ""
    message: StatusMessage = ""
    steps: Annotated[list[RehearsalStep], doc("The steps so far, in order.")] = []
    cluster_uid: Annotated[str, doc("UID of the original cluster.")] = field(default="", name="clusterUID")
    copy_name: Annotated[str, doc("Name of the disposable cluster in the same namespace.")] = ""
    backup: Annotated[str, doc("The backup that the copy was restored from.")] = ""
    backup_time: Annotated[str, doc("Time of that backup (RFC 3339).")] = ""
    restored_all: Annotated[bool, doc("Whether the copy got all data, with nothing skipped or lacking.")] = False
    layout: Annotated[str, doc("The members and storage of the copy before the edit.")] = ""
    restore_seconds: Annotated[int, doc("The part of the Restore step in which data was restored.")] = 0
    from_version: Annotated[str, doc("Version before the edit.")] = ""
    to_version: Annotated[str, doc("Version after the edit.")] = ""
    unchecked: Annotated[list[str], doc("How the copy differs from the original, and what was not rehearsed.")] = []
    retained_volumes: Annotated[
        list[str], doc("PersistentVolumes of the copy that their reclaim policy keeps. They still hold its data.")
    ] = []
    record: Annotated[str, doc("What the operator needs to continue the rehearsal, in encoded form.")] = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


def rehearsal_kind[OptionsT: RehearsalOptions](
    resource: Resource,
    spec: type[OptionsT],
    description: str,
    *,
    revision: int = 3,
    short_names: tuple[str, ...] = (),
    target: str = "cluster",
) -> Kind[OptionsT]:
    """Declare a rehearsal kind. Its spec has `template`, and `cluster_name`, which is encoded as `<target>Name`."""
    return Kind(
        resource=resource,
        spec=spec,
        status=RehearsalStatus,
        singular=resource.kind.lower(),
        short_names=short_names,
        categories=("triad",),
        columns=(
            Column(target.title(), f".spec.{target}Name"),
            PHASE_COLUMN,
            Column("From", ".status.fromVersion"),
            Column("To", ".status.toVersion"),
            MESSAGE_COLUMN,
            AGE_COLUMN,
        ),
        # Otherwise a result could stand next to an edit that was never rehearsed.
        spec_rules=(
            ValidationRule("self == oldSelf", "The spec cannot be changed. Create another rehearsal instead."),
        ),
        family=FAMILY,
        doc=description,
        revision=revision,
        one_shot=OneShot(),
        readiness=Readiness(),
        container_resources={"Job": "spec.check.podTemplate, for the container named check"},
        optional=True,
    )
