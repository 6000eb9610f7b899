"""Command lines for restore Jobs and etcd's tools. Pod specs are readable, so credentials are passed as files."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec

from common.sdk import StorageLocation
from common.sdk.backups import bucket_options, format_args, without_empty
from etcd_operator.api.ports import CLIENT_PORT, PEER_PORT
from etcd_operator.api.versions import Version
from etcd_operator.restore.layout import scratch_name
from etcd_operator.restore.observation import RestoreSource
from etcd_operator.restore.recovery import ActiveRestore

DATA_DIR = "/var/etcd"
ETCDUTL_SINCE = Version(3, 5, 0)
"""Earlier versions restore with etcdctl."""
BUMP_REVISION_SINCE = Version(3, 5, 10)
"""Source: etcd's CHANGELOG-3.5 (etcdutl snapshot restore --bump-revision, #16165), and 3.6."""
DEFAULT_REVISION_BUMP = 1_000_000_000
"""Exceeds any plausible number of writes since the snapshot. The Kubernetes and etcd docs suggest this value."""
_POD_OPTIONS = ("--pod=$(POD_NAME)", "--pending=$(RESTORE_PENDING)")


def subcommand_args(part: str, *options: str) -> list[str]:
    """Return the operator image's arguments for a `restore` subcommand."""
    return ["etcd_operator", "restore", part, *options]


def bucket_args(to: StorageLocation) -> list[str]:
    """Return the options that locate the bucket."""
    return format_args(without_empty({**bucket_options(to), "path-style": to.path_style}))


def query_args(source: RestoreSource, *more: str) -> list[str]:
    """Return the options that name the source of a restore, with more of them before its target."""
    query = {"prefix": source.prefix, "key": source.key, "before": source.before}
    options = format_args(without_empty({**query, "before-revision": source.before_revision}))
    return [*bucket_args(source.destination), *options, *more, *_target_args(source)]


def choose_args(source: RestoreSource, version: str) -> list[str]:
    """Return the arguments that select a snapshot."""
    options = format_args({"etcd-version": version or None, "read-only": source.read_only})
    if source.successor is not None:
        options += format_args({"owner": source.successor, "owner-uid": source.successor.uid})
    return subcommand_args("choose", *query_args(source, *options))


def drill_args(source: RestoreSource, version: str) -> list[str]:
    """Return the arguments that download the newest data for a drill."""
    options = [f"--prefix={source.prefix}", f"--etcd-version={version}", f"--folder={DATA_DIR}"]
    return subcommand_args("drill", *bucket_args(source.destination), *options, *_target_args(source))


def _target_args(source: RestoreSource) -> list[str]:
    target = {} if source.target is None else source.target.options() | {"best-effort": source.best_effort}
    return format_args({"backups-of": source.backups_of or None, **target})


def fetch_args(active: ActiveRestore) -> list[str]:
    """Return the arguments that download the selected snapshot to the pod's volume."""
    return _download_args("fetch", active, *_POD_OPTIONS)


def stage_args(active: ActiveRestore) -> list[str]:
    """Return the arguments that download the selected snapshot next to a running member."""
    return _download_args("stage", active)


def _download_args(part: str, active: ActiveRestore, *options: str) -> list[str]:
    selected = active.chosen
    replay = [] if selected.replay is None else [f"--replay={msgspec.json.encode(selected.replay).decode()}"]
    return subcommand_args(
        part,
        *bucket_args(active.destination),
        f"--key={selected.key}",
        f"--size={selected.size}",
        f"--sha256={selected.sha256}",
        f"--folder={DATA_DIR}",
        f"--id={active.id}",
        *options,
        *replay,
    )


def swap_args(active: ActiveRestore) -> list[str]:
    """Return the arguments that put the restored data in place."""
    reset = [] if active.auth is None else [f"--reset-auth={json_argument(active.auth)}"]
    if active.staged:
        return volume_args("adopt", active.id, *_POD_OPTIONS, *reset)
    return volume_args("swap", active.id, *reset)


def json_argument(value: msgspec.Struct) -> str:
    """Encode a value with users' text for a container's arguments, in which the kubelet expands $(NAME) and $$."""
    return msgspec.json.encode(value).decode().replace("$", r"\u0024")


def volume_args(part: str, id_: str, *options: str) -> list[str]:
    """Return the arguments of a step of a restore or rebuild that works on the pod's volume."""
    return subcommand_args(part, *options, f"--folder={DATA_DIR}", f"--id={id_}")


def restore_command(version: Version) -> list[str]:
    """Return the tool that restores a snapshot in this version."""
    return ["/usr/local/bin/etcdutl" if version >= ETCDUTL_SINCE else "/usr/local/bin/etcdctl"]


def snapshot_restore_args(
    active: ActiveRestore, cluster: str, urls: Sequence[str], pod: str, version: Version
) -> list[str]:
    """Return the `snapshot restore` arguments for a new cluster whose members are named after their pods.

    Each restore gets a new cluster token and cluster ID. The revision is bumped and marked compacted, so that watchers
    resync instead of receiving known revisions with different contents.
    """
    folder = f"{DATA_DIR}/{scratch_name(active.id, staged=active.staged)}"
    token = f"{cluster}-{active.id}"
    own_url = urls[0].replace(active.members[0], pod, 1)
    initial = ",".join(f"{pod}={url}" for pod, url in zip(active.members, urls, strict=True))
    arguments = [
        "snapshot", "restore", f"{folder}/snapshot.db", f"--data-dir={folder}/data", f"--name={pod}",
        f"--initial-cluster={initial}", f"--initial-cluster-token={token}", f"--initial-advertise-peer-urls={own_url}",
    ]  # fmt: skip
    bump = DEFAULT_REVISION_BUMP if active.bump is None else active.bump
    if version >= BUMP_REVISION_SINCE and bump:
        arguments += [f"--bump-revision={bump}", "--mark-compacted"]
    return arguments


def drill_restore_args() -> list[str]:
    """Return the `snapshot restore` arguments for a drill. The revision is not bumped, so that it can be compared."""
    return ["snapshot", "restore", f"{DATA_DIR}/snapshot.db", f"--data-dir={DATA_DIR}/data"]


def standalone_etcd_args(data: str, *more: str) -> list[str]:
    """Return the arguments for an etcd that listens only on loopback."""
    return [
        f"--data-dir={data}", f"--listen-client-urls=http://127.0.0.1:{CLIENT_PORT}",
        f"--advertise-client-urls=http://127.0.0.1:{CLIENT_PORT}", f"--listen-peer-urls=http://127.0.0.1:{PEER_PORT}",
        *more,
    ]  # fmt: skip
