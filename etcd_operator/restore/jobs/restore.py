"""Entry point of `python -m etcd_operator restore`, which Jobs and init containers run."""

from __future__ import annotations

import argparse
from collections.abc import Callable, Sequence
from pathlib import Path

import msgspec

from common.sdk import Failure
from common.sdk.jobs import add_bucket_options, add_termination_log_option, bucket_config_from, run_restore_job
from common.sdk.recovery import Branch
from common.sdk.storage import (
    CHECKSUM_MISMATCH,
    INTERACTIVE_SECONDS,
    PERMANENT_REASONS,
    open_storage,
    remove_path,
    translate_volume_errors,
)
from etcd_operator.restore.auth_reset import ROOT_PASSWORD_FILE, AuthReset
from etcd_operator.restore.jobs import staging
from etcd_operator.restore.jobs.fetch import SnapshotObject, fetch_snapshot, needs_restore
from etcd_operator.restore.jobs.replay.target import add_target_options
from etcd_operator.restore.jobs.volume import MemberDataDir, back_up_data, mark_rebuilt, remove_old_data
from etcd_operator.restore.result import (
    DRILL_DIFFERS,
    SNAPSHOT_MISSING,
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
    STREAM_MISSING,
    TARGET_NOT_RECOVERABLE,
    TIMELINE_AMBIGUOUS,
    Replay,
    RestoreResult,
)
from etcd_operator.stream.report import CHAIN_BROKEN, Promotion

_Options = Callable[[argparse.ArgumentParser], None]
PERMANENT_FAILURES = PERMANENT_REASONS | {
    SNAPSHOT_MISSING, SNAPSHOT_TOO_NEW, SNAPSHOT_TOO_OLD, CHECKSUM_MISMATCH, DRILL_DIFFERS,
    "ObjectMissing", "NotAnEtcdSnapshot", STREAM_MISSING, CHAIN_BROKEN, TARGET_NOT_RECOVERABLE, TIMELINE_AMBIGUOUS,
}  # fmt: skip


def main(arguments: Sequence[str]) -> int:
    """Run one restore step, write the result to the termination message and return the exit code."""
    options = parser().parse_args(arguments)
    return run_restore_job(lambda: options.do(options), PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the subcommands that restore/arguments.py generates."""
    top = argparse.ArgumentParser(prog="etcd-operator restore", description="Run one step of a restore or drill.")
    commands = top.add_subparsers(required=True)

    def add(name: str, do: Callable[[argparse.Namespace], RestoreResult], text: str, *option_groups: _Options) -> None:
        command = commands.add_parser(name, help=text)
        command.set_defaults(do=do)
        for add_options in (add_termination_log_option, *option_groups):
            add_options(command)

    add("choose", _choose, "select and verify a snapshot", add_query_options, _successor_options, _choice_options)
    add("fetch", _fetch, "download the selected snapshot to a volume", _object_options, _volume_options, _pod_options)
    add("swap", _swap, "replace the data directory with the restored one", _volume_options, _auth_options)
    add("stage", _stage, "download the selected snapshot next to a running member", _object_options, _volume_options)
    add("staged", _staged, "mark the data that was restored there as complete", _volume_options)
    add("adopt", _adopt, "replace the data directory with that data", _volume_options, _pod_options, _auth_options)
    add("unstage", _unstage, "delete the data that was staged", _volume_options)
    add("keep", _keep, "back up the data directory before a rebuild", _volume_options)
    add("tidy", _tidy, "delete the data from before a restore", _folder_options)
    add("drill", _drill, "download the newest snapshot for a drill", add_query_options, _folder_options)
    add("access", _access, "let the drill log in to the restored data", _folder_options)
    add("compare", _compare, "compare the pod's etcd with the drill's snapshot", _folder_options)
    add("check", _check, "wait until the pod's etcd is a single-member cluster", _member_options, _volume_options)
    add("notify", _notify, "record a standby's promotion in the primary's backup", _promotion_options)
    return top


def _promotion_options(command: argparse.ArgumentParser) -> None:
    add_bucket_options(command)
    command.add_argument("--prefix", required=True, help="key prefix of the primary's schedule")
    command.add_argument("--primary", default="", metavar="ID", help="hex cluster ID of the primary")
    command.add_argument("--promotion", default="", metavar="JSON", help="the record to store under that ID")
    command.add_argument("--branch", default="", metavar="JSON", help="the record to add to the lineage")


def add_query_options(command: argparse.ArgumentParser) -> None:
    """Add the options that name the source of a restore."""
    add_bucket_options(command)
    command.add_argument("--prefix", default="", help="key prefix under which to search for snapshots")
    command.add_argument("--key", default="", help="exact key of the snapshot, or of the one to replay from")
    command.add_argument("--before", default="", metavar="TIME", help="only snapshots taken before this RFC 3339 time")
    command.add_argument("--before-revision", type=int, help="only snapshots at or below this revision")
    command.add_argument("--etcd-version", default="", help="etcd version that will restore the snapshot")
    text = "cluster whose backups are the latest, if the prefix has those of several"
    command.add_argument("--backups-of", default="", metavar="UID", help=text)
    add_target_options(command)


def _choice_options(command: argparse.ArgumentParser) -> None:
    command.add_argument(
        "--best-effort", action="store_true", help="with --to-latest, accept a broken or absent continuous backup"
    )
    command.add_argument("--read-only", action="store_true", help="do not protect the snapshot from retention")


def _successor_options(command: argparse.ArgumentParser) -> None:
    text = "the new cluster, which takes over the snapshot's prefix if its owner had the same namespace and name"
    command.add_argument("--owner", default="", metavar="NAMESPACE/NAME", help=text)
    command.add_argument("--owner-uid", default="", help="UID of that cluster's custom resource")


def _object_options(command: argparse.ArgumentParser) -> None:
    add_bucket_options(command)
    command.add_argument("--key", required=True, help="key of the selected snapshot")
    command.add_argument("--size", required=True, type=int, help="expected size in bytes")
    command.add_argument("--sha256", required=True, help="expected SHA-256 digest")
    command.add_argument("--replay", default="", metavar="JSON", help="the revisions to replay, as choose reports them")


def _folder_options(command: argparse.ArgumentParser) -> None:
    command.add_argument("--folder", required=True, type=Path, help="mount path of the data volume")


def _volume_options(command: argparse.ArgumentParser) -> None:
    _folder_options(command)
    command.add_argument("--id", required=True, help="ID of the restore or rebuild")


def _auth_options(command: argparse.ArgumentParser) -> None:
    command.add_argument("--reset-auth", default="", metavar="JSON", help="the access to revoke in the restored data")
    text = "the password to give root, if --reset-auth names its Secret"
    command.add_argument("--root-password", default=ROOT_PASSWORD_FILE, type=Path, metavar="FILE", help=text)


def _pod_options(command: argparse.ArgumentParser) -> None:
    command.add_argument("--pod", required=True, help="name of this pod")
    command.add_argument("--pending", required=True, help="restore ID, followed by the pods that still need restoring")


def _member_options(command: argparse.ArgumentParser) -> None:
    command.add_argument("--member", required=True, type=lambda text: int(text, 16), metavar="ID", help="hex member ID")


def _choose(options: argparse.Namespace) -> RestoreResult:
    from etcd_operator.restore.jobs.choose import choose

    bucket = open_storage(bucket_config_from(options))
    return RestoreResult(chosen=choose(bucket, options))


def _fetch(options: argparse.Namespace) -> RestoreResult:
    volume = MemberDataDir(options.folder, options.id)
    needed = needs_restore(volume, options.id, options.pod, options.pending)
    fetch_snapshot(volume, _snapshot_object(options), needed=needed)
    return RestoreResult()


def _snapshot_object(options: argparse.Namespace) -> SnapshotObject:
    replay = msgspec.json.decode(options.replay, type=Replay) if options.replay else None
    return SnapshotObject(bucket_config_from(options), options.key, options.size, options.sha256, replay)


def _stage(options: argparse.Namespace) -> RestoreResult:
    staging.fetch_next_to_member(MemberDataDir(options.folder, options.id, staged=True), _snapshot_object(options))
    return RestoreResult()


def _staged(options: argparse.Namespace) -> RestoreResult:
    staging.finish_staging(MemberDataDir(options.folder, options.id, staged=True))
    return RestoreResult()


def _adopt(options: argparse.Namespace) -> RestoreResult:
    volume = MemberDataDir(options.folder, options.id, staged=True)
    if not needs_restore(volume, options.id, options.pod, options.pending):
        return RestoreResult()
    staging.require_staged(volume)
    return _put_in_place(volume, options)


def _unstage(options: argparse.Namespace) -> RestoreResult:
    remove_path(MemberDataDir(options.folder, options.id, staged=True).scratch)
    return RestoreResult()


def _swap(options: argparse.Namespace) -> RestoreResult:
    return _put_in_place(MemberDataDir(options.folder, options.id), options)


def _put_in_place(volume: MemberDataDir, options: argparse.Namespace) -> RestoreResult:
    if volume.sealed.exists() and not volume.done:
        from etcd_operator.standby.jobs.promotion import join

        join(volume)
    if options.reset_auth and volume.real.exists() and volume.database.exists():
        _reset_auth(volume, options)
    volume.swap()
    volume.end()
    return RestoreResult()


def _reset_auth(volume: MemberDataDir, options: argparse.Namespace) -> None:
    from etcd_operator.restore.jobs.auth import hash_root_password, reset_auth

    reset = msgspec.json.decode(options.reset_auth, type=AuthReset)
    root_hash = b""
    if (source := reset.root_password) is not None:
        password = options.root_password.read_bytes() if options.root_password.exists() else b""
        if not password:
            raise Failure("PasswordMissing", f"Secret {source.name} has no key {source.key} for root; add it")
        root_hash = hash_root_password(password, options.id)
    with translate_volume_errors(volume.folder):
        reset_auth(volume.database, reset, root_hash)


def _notify(options: argparse.Namespace) -> RestoreResult:
    from common.sdk.recovery import record_branch
    from etcd_operator.stream.jobs.format.store import StreamStore

    store = StreamStore(open_storage(bucket_config_from(options), INTERACTIVE_SECONDS), options.prefix)
    if options.branch:
        record_branch(store.bucket, store.prefix, msgspec.json.decode(options.branch, type=Branch))
    if options.primary and options.promotion:
        store.write_promotion(options.primary, msgspec.json.decode(options.promotion, type=Promotion))
    return RestoreResult()


def _keep(options: argparse.Namespace) -> RestoreResult:
    kept = back_up_data(MemberDataDir(options.folder, options.id))
    return RestoreResult(message="" if kept else "Not enough free space to back up the data directory")


def _tidy(options: argparse.Namespace) -> RestoreResult:
    return RestoreResult(message=", ".join(remove_old_data(options.folder)))


def _drill(options: argparse.Namespace) -> RestoreResult:
    from etcd_operator.restore.jobs.drill import download

    return RestoreResult(chosen=download(open_storage(bucket_config_from(options)), options))


def _access(options: argparse.Namespace) -> RestoreResult:
    from etcd_operator.restore.jobs.drill import grant_access

    grant_access(options.folder)
    return RestoreResult()


def _compare(options: argparse.Namespace) -> RestoreResult:
    from etcd_operator.restore.jobs.drill import compare

    return compare(options.folder)


def _check(options: argparse.Namespace) -> RestoreResult:
    from etcd_operator.restore.jobs.verify import LocalEtcd, verify_single_member

    revision = verify_single_member(LocalEtcd(), options.member)
    mark_rebuilt(MemberDataDir(options.folder, options.id))
    return RestoreResult(revision=revision)
