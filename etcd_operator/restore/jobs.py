"""The Jobs of restores and rebuilds. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.plan import Apply, Delete, Step
from common.control.snapshots.seen import SCHEDULE
from common.kube.compare import HASH, stamped
from common.snapshot.spec import DrilledSchedule
from common.workload import names
from common.workload.jobs import drill_name
from common.workload.owner import owner_reference
from common.workload.registry import Registry
from common.workload.security import container_security, pod_security
from common.workload.templates import Templates
from etcd_operator.objects import CLAIM, OPERATOR, USER, image_of
from etcd_operator.observation import Observation
from etcd_operator.restore import arguments
from etcd_operator.restore.containers import LEAST
from etcd_operator.restore.progress import Rebuild
from etcd_operator.restore.seen import Part, RunSeen, Source, Wish
from etcd_operator.snapshots.jobs import prefix_of
from etcd_operator.versions import parse

APPLICATION = "etcd-restore"
"""The label that keeps these pods out of the Services and the count of members."""
ID = "triad.dev/restore-id"
PART = "triad.dev/restore-part"
MEMBER = "triad.dev/restore-member"
BY_HAND = "triad.dev/restore"
"""Labels: which restore, what of it, whose volume, and the resource by hand that it belongs to."""
_KEPT_SECONDS = 900
_KEPT_ON_A_CLAIM_SECONDS = 30
_TEMPLATES = Templates("etcd_operator")
Manifest = dict[str, Any]


class Place:
    """Whose Jobs they are, and what their pods need to run."""

    def __init__(
        self, kind: str, namespace: str, cluster: str, image: str, owner: Mapping[str, Any],
        pod_template: Mapping[str, Any], registry: Registry | None = None,
    ) -> None:  # fmt: skip
        self.kind = kind
        self.namespace = namespace
        self.cluster = cluster
        self.image = image
        self.owner = owner
        self.registry = registry or Registry()
        theirs = pod_template.get("spec")
        self.theirs: Mapping[str, Any] = theirs if isinstance(theirs, Mapping) else {}


def place_of(seen: Observation) -> Place:
    """The cluster's own."""
    owner = owner_reference(seen.resource, seen.meta)
    key, restores = seen.key, seen.restores
    return Place(key.kind, key.namespace, key.name, restores.image, owner, seen.spec.pod_template, restores.registry)


def choosing_job(seen: Observation, wish: Wish, source: Source) -> Manifest:
    """Chooses for the cluster itself."""
    return choose(place_of(seen), wish, source, version_of(seen))


def version_of(seen: Observation) -> str:
    """The version that restores."""
    made = seen.stateful_set
    return str(made.version) if made is not None and made.version is not None else seen.spec.version.removeprefix("v")


def choose(place: Place, wish: Wish, source: Source, version: str) -> Manifest:
    """Chooses a snapshot and reads it through."""
    secret = source.destination.secret_name
    return _job(
        place,
        wish.id,
        "choose",
        by_hand=wish.by_hand,
        arguments=arguments.choose(source, version),
        mounts=[_S3_MOUNT] if secret else [],
        volumes=[_s3(secret)] if secret else [],
    )


def begin(made: Manifest, run: RunSeen | None, why: str) -> tuple[Step, ...]:
    """Make a Job, once. Where its pod does not start and another is wanted by now, it goes; the next look makes that.

    A Job's template cannot be changed: what was corrected (an image, a toleration, the pull secrets) never reached it.
    Its name is free only when its pod has gone: no two pods may work on one volume.
    """
    if run is None:
        return (Step(Apply(made), why),)
    if run.stranded and run.part == "choose" and not (run.ended or run.ending):  # it mounts no volume
        stuck = Delete("batch/v1", "Job", made["metadata"]["namespace"], run.name, run.uid)
        return (Step(stuck, f"Recreating Job {run.name}: its pod is stuck on a dead node"),)
    if run.ended or run.ending or not run.complaint:
        return ()
    if run.applied in {"", stamped(made)["metadata"]["annotations"][HASH]}:
        return ()
    gone = Delete("batch/v1", "Job", made["metadata"]["namespace"], run.name, run.uid, propagation="Foreground")
    return (Step(gone, f"its pod does not start ({run.complaint}), and by now it would be made otherwise"),)


def tidying_job(seen: Observation, pod: str) -> Manifest:
    """Takes the old data from a member's volume, beside the member."""
    return _job(
        place_of(seen),
        seen.progress.last_id,
        "tidy",
        member=pod,
        beside=pod,
        arguments=arguments.program("tidy", f"--folder={arguments.DATA_FOLDER}"),
        mounts=[_DATA_MOUNT],
        volumes=[_claim(pod)],
    )


def rebuilding_job(seen: Observation, one: Rebuild) -> Manifest:
    """Copies the survivor's data, starts etcd on it as a cluster of one, and ends when that answers."""
    forced = ("--force-new-cluster", f"--name={one.survivor}")
    keep = {"name": "keep", "image": seen.restores.image, "command": [], "arguments": arguments.keep(one.id)}
    return _job(
        place_of(seen),
        one.id,
        "rebuild",
        steps=[keep],
        etcd={"image": image_for(seen), "arguments": arguments.alone(f"{arguments.DATA_FOLDER}/data", *forced)},
        arguments=arguments.check(one.id, one.member),
        mounts=[_DATA_MOUNT],
        volumes=[_claim(one.survivor)],
    )


def drill_cron_job(seen: Observation, schedule: DrilledSchedule) -> Manifest:
    """Restores the newest snapshot of a schedule into a throw-away member at its times, operator or no operator."""
    place = place_of(seen)
    version = version_of(seen)
    parsed = parse(version)
    assert parsed is not None  # noqa: S101 - refuse_version came first
    image, secret = image_for(seen), schedule.destination.secret_name
    source = Source(destination=schedule.destination, prefix=prefix_of(schedule.destination, seen.key))
    labels = names.labels(OPERATOR, APPLICATION, place.kind, place.cluster) | {PART: "drill", SCHEDULE: schedule.name}
    bring = {"name": "bring", "image": place.image, "command": [], "arguments": arguments.drill(source, version)}
    put = {
        "name": "put",
        "image": image,
        "command": arguments.tool(parsed),
        "arguments": arguments.restore_alone(),
    }
    template = _pod(
        place,
        labels,
        steps=[bring, put],
        etcd={"image": image, "arguments": arguments.alone(f"{arguments.DATA_FOLDER}/data")},
        arguments=arguments.program("compare", f"--folder={arguments.DATA_FOLDER}"),
        mounts=[_DATA_MOUNT, *([_S3_MOUNT] if secret else [])],
        volumes=[{"name": "data", "emptyDir": {}}, *([_s3(secret)] if secret else [])],
    )
    return _TEMPLATES.render(
        "drill_cron_job",
        name=drill_name(seen.key.name, schedule.name),
        namespace=place.namespace,
        labels=labels,
        owner=place.owner,
        schedule=schedule.drill,
        template=template,
    )


def image_for(seen: Observation) -> str:
    """The image that members run."""
    made, version = seen.stateful_set, parse(seen.spec.version)
    assert version is not None  # noqa: S101 - refuse_version came first
    return made.image if made is not None and made.image else image_of(seen.spec, version)


def _pod(place: Place, labels: Mapping[str, str], **pod: Any) -> Manifest:
    return _TEMPLATES.render(
        "restore_pod",
        labels=labels,
        image=place.image,
        **({"beside": "", "etcd": None, "steps": []} | pod),
        resources=LEAST,
        pull_secrets=place.theirs.get("imagePullSecrets") or [],
        tolerations=place.theirs.get("tolerations") or [],
        pod_security=pod_security(USER),
        container_security=container_security(),
    )


def _job(place: Place, id_: str, part: Part, *, by_hand: str = "", member: str = "", **pod: Any) -> Manifest:
    labels = names.labels(OPERATOR, APPLICATION, place.kind, place.cluster) | {ID: id_, PART: part}
    labels |= {k: v for k, v in ((MEMBER, member), (BY_HAND, by_hand)) if v}
    number = member.rpartition("-")[2]
    return _TEMPLATES.render(
        "restore_job",
        name="-".join(w for w in (place.cluster[:36].rstrip("-"), part, number, id_) if w),
        namespace=place.namespace,
        labels=labels,
        owner=place.owner,
        kept=_KEPT_SECONDS if part == "choose" else _KEPT_ON_A_CLAIM_SECONDS,
        template=place.registry.pod_template(_pod(place, labels, **pod)),  # `begin` compares the Job's hash
    )


_DATA_MOUNT = {"name": "data", "mountPath": arguments.DATA_FOLDER}
_S3_MOUNT = {"name": "s3", "mountPath": arguments.S3_FOLDER, "readOnly": True}


def _claim(pod: str) -> Manifest:
    return {"name": "data", "persistentVolumeClaim": {"claimName": f"{CLAIM}-{pod}"}}


def _s3(secret: str) -> Manifest:
    return {"name": "s3", "secret": {"secretName": secret, "defaultMode": 0o440}}
