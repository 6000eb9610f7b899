"""`triad backups prune`: shows which backups of predecessors and deleted clusters can go, and deletes them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import msgspec
from msgspec.structs import replace

from common.cli import terminal, units
from common.cli.backup.bucket import BucketError
from common.cli.backup.places import copy_places, find_places, url_of
from common.cli.backup.prune_output import print_plan
from common.cli.backup.transfers import Transfer
from common.cli.backup.usage import read_usage
from common.cli.errors import FAILED, CommandError
from common.cli.features.backup import Place
from common.features.backups.formats.listing import COMPLETE, newest_first
from common.features.backups.formats.report import Report
from common.features.backups.lineage.decision import Intent
from common.features.backups.lineage.model import Inventory
from common.features.backups.pruning.rules import PrunePlan, PruneRequest, plan_pruning
from common.features.backups.pruning.survey import BACKUPS_CHANGED, Deletion, Survey, backup_id, owners_digest
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.resources.kind import CustomResource


@dataclass(frozen=True)
class PruneOptions:
    """The command's own flags."""

    delete: bool
    yes: bool
    abandon: Sequence[str]
    min_age: float
    """Seconds."""


def prune_backups(transfer: Transfer, options: PruneOptions) -> int:
    """Print the preview, or delete what it shows. Return the exit code."""
    subject = transfer.subject
    place = transfer.source()
    url = url_of(subject, place)
    read_usage(transfer.api, subject, place)  # a user without the rights needs no Job to learn that
    terminal.note(f"Reading {url} (from {place.origin})")
    _, shown = _plan(transfer, place, options)
    for id_ in shown.unknown_ids:
        terminal.warn(f"--abandon {id_}: no backup here belongs to that cluster")
    if not shown.deleted and not shown.shared_bytes:
        print_plan(place, shown, transfer.output, done=options.delete)
        terminal.note("Nothing can be deleted." if shown.verdicts else f"No backups of {subject} found.")
        return 0
    if not options.delete:
        print_plan(place, shown, transfer.output)
        terminal.note(f"Nothing was deleted. To delete {_amount(shown)}, add --delete.")
        return 0

    if not options.yes:
        print_plan(place, shown, None, stderr=True)
        terminal.confirm(f"This permanently deletes {_amount(shown)} in {url}.", subject.name)
    _verify_successor(transfer, place, shown)
    survey, current = _plan(transfer, place, options)
    if current.deleted != shown.deleted:
        raise CommandError("The backups or their users have changed, so nothing was deleted. Run the command again.")
    deletion = _delete(transfer, place, survey, current)
    result = _after(current, deletion)
    print_plan(place, result, transfer.output, done=True)
    terminal.note(f"Deleted {_amount(result)}.")
    if deletion.unused_bytes:
        cause = deletion.warning or "They are locked, or the time ran out"
        terminal.note(f"{units.format_size(deletion.unused_bytes)} of unused files remain. {cause}.")
    return FAILED if deletion.refused or deletion.unused_bytes else 0


def _plan(transfer: Transfer, place: Place, options: PruneOptions) -> tuple[Survey, PrunePlan]:
    """The resources are read last, because Jobs take time, and a cluster or a restore can appear at any moment."""
    subject = transfer.subject
    url = url_of(subject, place)
    schedules = [one for one in find_places(transfer.api, subject) if one.schedule]
    searched = {url_of(subject, one): one for one in (*schedules, *copy_places(schedules))}
    others = {name: _read(transfer, one, "inventory", Inventory) for name, one in searched.items() if name != url}
    survey = _read(transfer, place, "survey", Survey)
    sources = (one for one in schedules if url in (url_of(subject, copy) for copy in copy_places([one])))
    request = PruneRequest(
        uid=subject.uid,
        is_scheduled=url in searched,
        intent=_intent(subject.resource),
        other_destinations=others,
        originals=tuple(backup for one in sources for backup in others[url_of(subject, one)].backups),
        abandoned=tuple(id_.partition("@")[0] for id_ in options.abandon),
        quiet_since=transfer.api.now() - options.min_age,
    )
    return survey, plan_pruning(survey, read_usage(transfer.api, subject, place), request)


def _intent(resource: CustomResource | None) -> Intent:
    return Intent.of_recovery(read_request(restore_fields(resource), resource.metadata)) if resource else Intent()


def _read[S: msgspec.Struct](transfer: Transfer, place: Place, action: str, type_: type[S]) -> S:
    with transfer.job(place, {"action": action}) as job:
        return job.result(f"read {url_of(transfer.subject, place)}", type_)


def _verify_successor(transfer: Transfer, place: Place, plan: PrunePlan) -> None:
    """A listing shows only sizes. If the snapshot that replaces the others is damaged, they are still needed."""
    usable = (backup for backup in plan.needed if backup.state == COMPLETE)
    if not plan.deleted or (newest := next(iter(newest_first(usable)), None)) is None:
        return
    terminal.note(f"Verifying {newest.name or 'the latest snapshot'}, which a recovery starts from")
    with transfer.job(place, {"action": "verify", "select": newest.key or "latest"}) as job:
        checks = job.result(f"verify {url_of(transfer.subject, place)}", Report).checks
    failed = [check for check in checks if check.result == "Failed"]
    if failed or all(check.result != "OK" for check in checks):
        check = (failed or checks)[0]
        raise CommandError(f"Nothing was deleted, because {check.name} could not be verified: {check.message}")


def _delete(transfer: Transfer, place: Place, survey: Survey, plan: PrunePlan) -> Deletion:
    query = {
        "action": "delete",
        "item": [item.digest for item in plan.deleted],
        "owners-digest": owners_digest(survey.items, plan.deleted),
        "needed": [backup_id(backup) for backup in plan.needed if backup.state == COMPLETE],
    }
    with transfer.job(place, query) as job:
        try:
            return job.result(f"prune {url_of(transfer.subject, place)}", Deletion)
        except BucketError as error:
            if error.reason == BACKUPS_CHANGED:
                raise
            advice = "Some backups may be deleted already. Run the command again to finish."
            raise CommandError(f"{str(error).removesuffix('.')}. {advice}") from None


def _after(plan: PrunePlan, deletion: Deletion) -> PrunePlan:
    refused = deletion.refused
    verdicts = tuple(
        replace(verdict, delete=False, reason=refused[verdict.item.digest])
        if verdict.item.digest in refused
        else verdict
        for verdict in plan.verdicts
    )
    return replace(plan, verdicts=verdicts, shared_bytes=deletion.shared_bytes)


def _amount(plan: PrunePlan) -> str:
    count = len(plan.deleted)
    size = units.format_size(sum(item.size for item in plan.deleted) + plan.shared_bytes)
    return f"{count} backup{'' if count == 1 else 's'} ({size})"
