"""Command lines of the programs that a restore runs; jobs/restore.py and etcd read them. Pure.

Secrets are files: never here, where everybody may see them.
"""

from __future__ import annotations

from collections.abc import Sequence

from common.snapshot.api import S3Location
from common.snapshot.arguments import bucket_options, format_args, without_empty
from etcd_operator.api.ports import CLIENT_PORT, PEER_PORT
from etcd_operator.api.versions import Version
from etcd_operator.observation.recovery import ActiveRestore
from etcd_operator.observation.restore import RestoreSource

DATA_DIR = "/var/etcd"
ETCDUTL_SINCE = Version(3, 5, 0)
"""The first release with etcdutl; before it, etcdctl restores."""
BUMP_REVISION_SINCE = Version(3, 5, 10)
"""Source: etcd's CHANGELOG-3.5 (etcdutl snapshot restore --bump-revision, #16165), and 3.6."""
DEFAULT_REVISION_BUMP = 1_000_000_000
"""Revisions that nobody has seen yet, whatever was written after the snapshot; what Kubernetes' documentation and
etcd's "Disaster recovery" name."""


def subcommand_args(part: str, *options: str) -> list[str]:
    """Of the operators' image."""
    return ["etcd_operator", "restore", part, *options]


def bucket_args(to: S3Location) -> list[str]:
    """Where the bucket is."""
    return format_args(without_empty({**bucket_options(to), "path-style": to.path_style}))


def choose_args(source: RestoreSource, version: str) -> list[str]:
    """Which snapshot is looked for."""
    query = {"prefix": source.prefix, "key": source.key, "before": source.before}
    options = format_args(without_empty({**query, "before-revision": source.before_revision, "etcd-version": version}))
    return subcommand_args("choose", *bucket_args(source.destination), *options)


def drill_args(source: RestoreSource, version: str) -> list[str]:
    """The newest one, to a throw-away volume."""
    options = [f"--prefix={source.prefix}", f"--etcd-version={version}", f"--folder={DATA_DIR}"]
    return subcommand_args("drill", *bucket_args(source.destination), *options)


def fetch_args(active: ActiveRestore) -> list[str]:
    """The object that was chosen, to the pod's volume."""
    selected = active.chosen
    return subcommand_args(
        "fetch", *bucket_args(active.destination), f"--key={selected.key}", f"--size={selected.size}",
        f"--sha256={selected.sha256}", f"--folder={DATA_DIR}", f"--id={active.id}", "--pod=$(POD_NAME)",
        "--pending=$(RESTORE_PENDING)",
    )  # fmt: skip


def swap_args(active: ActiveRestore) -> list[str]:
    """What was restored, in place of the old data."""
    return subcommand_args("swap", f"--folder={DATA_DIR}", f"--id={active.id}")


def keep_args(id_: str) -> list[str]:
    """A copy of the data, before it is made another cluster's."""
    return subcommand_args("keep", f"--folder={DATA_DIR}", f"--id={id_}")


def check_args(id_: str, member: int) -> list[str]:
    """Whether it has become a cluster of one, which is noted on its volume."""
    return subcommand_args("check", f"--member={member:x}", f"--folder={DATA_DIR}", f"--id={id_}")


def restore_command(version: Version) -> list[str]:
    """What restores with this version."""
    return ["/usr/local/bin/etcdutl" if version >= ETCDUTL_SINCE else "/usr/local/bin/etcdctl"]


def snapshot_restore_args(
    active: ActiveRestore, urls: Sequence[str], own_url: str, token: str, version: Version
) -> list[str]:
    """A new cluster of these members, each under the name of its pod.

    Revisions are bumped, and what was before counts as compacted: clients that watch are told that they missed
    something, instead of seeing revisions that they know with other contents.
    """
    folder = f"{DATA_DIR}/restore-{active.id}"
    initial = ",".join(f"{pod}={url}" for pod, url in zip(active.members, urls, strict=True))
    known = [
        "snapshot", "restore", f"{folder}/snapshot.db", f"--data-dir={folder}/data", "--name=$(POD_NAME)",
        f"--initial-cluster={initial}", f"--initial-cluster-token={token}", f"--initial-advertise-peer-urls={own_url}",
    ]  # fmt: skip
    bump = DEFAULT_REVISION_BUMP if active.bump is None else active.bump
    if version >= BUMP_REVISION_SINCE and bump:
        known += [f"--bump-revision={bump}", "--mark-compacted"]
    return known


def drill_restore_args() -> list[str]:
    """A cluster of one for a drill; revisions are left as they are, to be compared."""
    return ["snapshot", "restore", f"{DATA_DIR}/snapshot.db", f"--data-dir={DATA_DIR}/data"]


def standalone_etcd_args(data: str, *more: str) -> list[str]:
    """etcd for the pod's own eyes only."""
    return [
        f"--data-dir={data}", f"--listen-client-urls=http://127.0.0.1:{CLIENT_PORT}",
        f"--advertise-client-urls=http://127.0.0.1:{CLIENT_PORT}", f"--listen-peer-urls=http://127.0.0.1:{PEER_PORT}",
        *more,
    ]  # fmt: skip
