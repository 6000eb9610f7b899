"""The default demo: a tour of each application in turn, in a namespace of its own."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from typing import Any

from deploy.demo.command import Triad, link_program
from deploy.demo.s3 import S3Server
from deploy.demo.script import Demo, Step
from deploy.demo.tour import EtcdTour, PrometheusTour, Tour, tours
from deploy.install.images import compiling, make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State
from deploy.local import settings
from deploy.local.builds import BUILDS
from deploy.local.images.catalogue import DEMO_LATER, MANUAL_ETCD

NAMESPACE = "triad-demo"
LABELS = {"app.kubernetes.io/managed-by": "triad-demo"}
LATE_ENTRY = ("last-write", "just before the accident")


@dataclass
class ShortDemo(Demo):
    """On the local cluster, each image is built when its application is reached."""

    started: float
    """When the user started the demo, in seconds since the epoch."""
    background: ExitStack
    """Stops the background builds when the demo ends."""

    def steps(self) -> Iterator[Step]:
        """Create, scale, snapshot and restore each application."""
        yield Step(f"Create namespace {NAMESPACE}, replacing that of any earlier run", "", self._namespace)
        for tour in tours(self.cluster, NAMESPACE, self._settle):
            name = tour.application.title
            self.applications += (tour.application,)
            restore = ("restore the snapshot into a copy", "restored", partial(self._restore, tour))
            if isinstance(tour, EtcdTour):
                title = "delete the data by accident, and recover the moment before into a copy"
                restore = (title, "recovered", partial(self._recover, tour))
            for title, result, step in (
                ("create it and store data", "ready", partial(self._create, tour)),
                ("scale it up", "scaled", partial(self._scale, tour)),
                ("take a snapshot to S3", "snapshotted", partial(self._snapshot, tour)),
                restore,
            ):
                yield Step(f"{name}: {title}", result, partial(_timed, name, step))
        if self._is_local:
            yield Step(
                "Load the etcd release that the manual's examples use, with its etcdctl", "", self._load_later_images
            )
        yield Step("Show the result", "", self._status)

    @property
    def _triad(self) -> Triad:
        return Triad(self.cluster.kubeconfig, NAMESPACE, self.say)

    @property
    def _is_local(self) -> bool:
        return settings.instance_of(self.cluster.kubeconfig) is not None

    def _namespace(self) -> dict[str, float]:
        find = partial(self.cluster.get, "v1", "Namespace", None, NAMESPACE)
        if existing := find():
            if not LABELS.items() <= existing["metadata"].get("labels", {}).items():
                raise AssertionError(f"Namespace {NAMESPACE} was not created by the demo. Use another cluster.")
            self.cluster.delete("v1", "Namespace", None, NAMESPACE)
            self._settle({"previous run": lambda: State(False, "deleting") if find() else State(True, "deleted")})
        self.cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE, "labels": LABELS}})
        return {}

    def _create(self, tour: Tour[Any]) -> None:
        if isinstance(tour, EtcdTour | PrometheusTour) and self._is_local:
            version = tour.use_prebuilt_image()
            self.say(f"  The local cluster runs Debian's {tour.application.title}, so spec.version is {version}")
        make_images(self.cluster.kubeconfig, *tour.images)
        self.say(f"  kubectl -n {NAMESPACE} apply -f {tour.file.relative_to(ROOT)}")
        tour.create()
        if isinstance(tour, EtcdTour):
            self.say(f"  The first cluster is ready, {time.time() - self.started:.0f} s after the demo was started")
            self.background.enter_context(compiling(self.cluster.kubeconfig, *DEMO_LATER))
        tour.write()

    def _scale(self, tour: Tour[Any]) -> None:
        self._triad("plan", manifest=tour.scaled_manifest())
        self.cluster.apply(tour.scaled_manifest(), NAMESPACE)
        tour.verify(tour.application)

    def _snapshot(self, tour: Tour[Any]) -> None:
        s3 = S3Server(self.cluster, NAMESPACE)
        s3.start(minio=self._is_local)
        self._settle({"S3 server": s3.state})
        self._triad("backup", tour.application.name, *s3.flags)
        self._triad("backups", tour.application.name)

    def _restore(self, tour: Tour[Any], *flags: str) -> None:
        name = tour.application.name
        manifest = tour.copy_manifest()
        self._triad("restore", name, *flags, "--into", tour.copy.name, "--yes", manifest=manifest)
        tour.verify(tour.copy)

    def _recover(self, tour: EtcdTour) -> None:
        etcd = tour.application
        destination = S3Server(self.cluster, NAMESPACE).destination
        self.say(f"  EtcdCluster {etcd.name}: adding a snapshot schedule with continuous: true")
        etcd.edit(
            {"snapshots": [{"name": "daily", "schedule": "@daily", "destination": destination, "continuous": True}]}
        )
        self._settle({"continuous backup": etcd.streamed})
        etcd.put(*LATE_ENTRY)
        accident = etcd.delete_keys("tour/")
        self.say(f"  Wrote {LATE_ENTRY[0]}, which no snapshot contains. Then revision {accident} deleted all of tour/.")
        self._settle({"continuous backup": partial(etcd.streamed, accident)})
        self._restore(tour, "--to", str(accident - 1))
        if tour.copy.read(LATE_ENTRY[0]) != LATE_ENTRY[1]:
            raise AssertionError(f"{tour.copy.name} lacks the last write before the accident")
        self.say(f"  {tour.copy.name} also has {LATE_ENTRY[0]}")

    def _load_later_images(self) -> dict[str, float]:
        make_images(self.cluster.kubeconfig, *DEMO_LATER)
        link_program(BUILDS[MANUAL_ETCD].output / "etcdctl")
        return {}

    def _status(self) -> dict[str, float]:
        self._triad("status")
        return {}


def _timed(name: str, step: Callable[[], None]) -> dict[str, float]:
    started = time.monotonic()
    step()
    return {name: time.monotonic() - started}
