"""Scaling, a move of the volumes and a rehearsal, against the starts and stops of pods that any method needs."""

import json
import time
from functools import partial
from typing import NamedTuple

from common.features.rehearsal.api import HEALTHY_SECONDS
from tests.bench.managed import SEARCH_NODES, STORAGE
from tests.bench.timing import until
from tests.e2e.recreation.programs import NAME

OTHER_CLASS = "bench-other"
COPY = "copy"
_VARIABLE = {"name": "REHEARSED", "value": "yes"}


class Edits(NamedTuple):
    """Fields of the spec."""

    larger: dict
    smaller: dict
    moved: dict
    restarting: dict
    switchover: dict | None = None
    """For an application whose leader only the user changes."""


def _of_members(size, container):
    return Edits(
        larger={"size": size + 1},
        smaller={"size": size},
        moved={"storage": {"size": "1Gi", "storageClassName": OTHER_CLASS}},
        restarting={"podTemplate": {"spec": {"containers": [{"name": container, "env": [_VARIABLE]}]}}},
    )


def _of_nodes(**fields):
    return {"nodeSets": [SEARCH_NODES | fields]}


_MOVED_CLAIM = STORAGE["volumeClaimTemplate"]["spec"] | {"storageClassName": OTHER_CLASS}
EDITS = {
    "etcd": _of_members(3, "etcd"),
    "postgres": _of_members(2, "postgres")._replace(switchover={"primary": 1}),
    "elasticsearch": Edits(
        larger=_of_nodes(count=2),
        smaller=_of_nodes(),
        moved=_of_nodes(storage={"size": "4Gi", "storageClassName": OTHER_CLASS}),
        restarting=_of_nodes(heap="288m"),
    ),
    "prometheus": Edits(
        larger={"replicas": 2},
        smaller={"replicas": 1},
        moved={"storage": {"volumeClaimTemplate": {"spec": _MOVED_CLAIM}}},
        restarting={"logLevel": "warn"},
    ),
}


def measure(edits, managed):
    managed.create()
    managed.triad("backup", NAME)
    members = sorted(managed.pods())
    one_pod = managed.timed_while_paused(lambda: managed.replace_pods(members[-1:]))
    each_pod = managed.timed_while_paused(lambda: managed.replace_pods(members))
    return {
        "rehearsal_s": managed.timed("rehearsal", partial(_rehearse, managed, edits)),
        "manual_rehearsal_s": managed.timed("manually", partial(_rehearse_manually, managed, edits)),
        "scaling_s": managed.timed("scaling", partial(_scale, managed, edits)),
        "one_pod_s": one_pod,
        "move_s": managed.timed("move", partial(_move, managed, edits)),
        "all_pods_s": one_pod + each_pod,
    }


def _rehearse(managed, edits):
    manifest = managed.manifests()[0]
    file = managed.folder / "edited.json"
    file.write_text(json.dumps(manifest | {"spec": manifest["spec"] | edits.restarting}))
    size = len(managed.pods())
    managed.triad("rehearse", "-f", file)
    _await_size(managed, size)


def _rehearse_manually(managed, edits):
    originals = {pod["metadata"]["uid"] for pod in managed.pods().values()}

    def copies():
        return {pod["metadata"]["uid"] for pod in managed.pods().values()} - originals

    managed.triad("restore", NAME, "--into", COPY, "--yes")
    unedited = copies()
    managed.edit(edits.restarting, COPY)
    until(lambda: len(copies() - unedited) == len(originals), "the edited pods")
    managed.await_rest(COPY)
    time.sleep(HEALTHY_SECONDS)
    managed.kubectl("delete", managed.plural, COPY)
    _await_size(managed, len(originals))
    for claim in managed.claims():
        if COPY in claim["metadata"]["name"]:
            managed.cluster.delete("v1", "PersistentVolumeClaim", managed.namespace, claim["metadata"]["name"])


def _scale(managed, edits):
    size = len(managed.pods())
    for fields, expected in ((edits.larger, size + 1), (edits.smaller, size)):
        managed.edit(fields)
        _await_size(managed, expected)


def _move(managed, edits):
    standard = managed.cluster.get("storage.k8s.io/v1", "StorageClass", None, "standard")
    managed.cluster.apply(standard | {"metadata": {"name": OTHER_CLASS}})
    size = len(managed.pods())

    def has_moved():
        moved = {one["metadata"]["name"] for one in managed.claims() if one["spec"]["storageClassName"] == OTHER_CLASS}
        pods = managed.pods().values()
        volumes = (volume.get("persistentVolumeClaim") for pod in pods for volume in pod["spec"]["volumes"])
        return len(pods) == size and all(claim["claimName"] in moved for claim in volumes if claim)

    managed.edit(edits.moved)
    if edits.switchover is not None:
        until(lambda: managed.progress() == "LeaderMustChange", "the turn of the leader")
        managed.edit(edits.switchover)
    until(has_moved, "the new volumes")
    _await_size(managed, size)


def _await_size(managed, size):
    until(lambda: len(managed.pods()) == size, f"{size} pods")
    managed.await_rest()
    managed.await_write()
