"""The operators that all histories share, and the namespace of each history."""

from __future__ import annotations

import asyncio
import secrets
import shutil
import threading
import time
import traceback
from collections.abc import Iterable
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from deploy.install.cluster import Cluster
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation, operators
from tests.chaos.histories.actions import CLASSES, RECOVERY_SUFFIX
from tests.chaos.histories.applications import APPLICATIONS
from tests.chaos.histories.applications.application import PASSWORD_MANIFEST, Application
from tests.chaos.histories.applications.postgres import EXAMPLE
from tests.chaos.histories.checks import Evidence, violations
from tests.chaos.histories.destination import Destination
from tests.chaos.histories.load import Load
from tests.chaos.histories.player import Player
from tests.chaos.histories.recorder import Recorder
from tests.chaos.histories.sequence import History
from tests.chaos.histories.user import User
from tests.e2e.dump import KINDS, dump
from tests.e2e.recreation.destinations import manifest

EXAMPLE_OPERATOR = Installation(
    EXAMPLE / "deployment.yaml", "postgres-system", "postgres-operator", "app.kubernetes.io/name=postgres-operator"
)
WATCHED = [("v1", kind) for kind in ("Pod", "PersistentVolumeClaim", "Service", "Secret")]


class Result(NamedTuple):
    evidence: Evidence
    failures: list[str]
    folder: Path


class Testbed:
    """Runs histories, also from several threads at once."""

    def __init__(self, cluster: Cluster, scratch: Path) -> None:
        self.cancelled = threading.Event()
        self._cluster = cluster
        self._scratch = scratch
        self._installations = {one.deployment: one for one in (*operators(), EXAMPLE_OPERATOR)}
        self._loop = asyncio.new_event_loop()
        self._lock = threading.Lock()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    def install(self, applications: Iterable[str]) -> None:
        """Load the images, and start the operators of the working tree."""
        cluster = self._cluster
        needed = [APPLICATIONS[name] for name in sorted({one.removesuffix(RECOVERY_SUFFIX) for one in applications})]
        make_images(cluster.kubeconfig, "operators", *(image for one in needed for image in one.images))
        standard = cluster.get("storage.k8s.io/v1", "StorageClass", None, CLASSES[0])
        cluster.apply({**standard, "metadata": {"name": CLASSES[1]}})
        installations = [self._installations[one.deployment] for one in needed]
        for installation in installations:
            installation.delete_deployment(cluster)  # it may run an earlier image
            installation.apply(cluster)
        for installation in installations:
            installation.wait(cluster)

    def run(self, name: str, history: History) -> Result:
        """Play a history in a new namespace. After a failure, its objects and logs are saved."""
        namespace = f"{name}-{secrets.token_hex(2)}"
        folder = ROOT / ".out" / f"history-{name}"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        with ExitStack() as cleanup:
            application = self._prepare(history, namespace, cleanup)
            evidence = Evidence(restores_in_place=application.restores_in_place)
            user = User(history, application, evidence, folder)
            try:
                Player(application, user, Load(application, self._loop), evidence, self.cancelled).play(history)
                failures = violations(evidence)
            except Exception:  # the other histories go on
                failures = [f"the history did not finish: {traceback.format_exc()}"]
            _write_timeline(folder, history, evidence, application.recorder)
            if failures:
                kinds = {*KINDS, *application.custom_kinds(), ("batch/v1", "Job"), ("batch/v1", "CronJob")}
                dump(self._cluster, [self._installations[application.deployment]], [namespace], folder.name, kinds)
        return Result(evidence, failures, folder)

    def _prepare(self, history: History, namespace: str, cleanup: ExitStack) -> Application:
        cluster = self._cluster
        scratch = self._scratch / namespace
        scratch.mkdir()
        recorder = Recorder(cluster, namespace)
        with self._lock:  # boto3 cannot create clients in several threads at once
            destination = Destination(cluster, namespace, history.options)
        application_type = APPLICATIONS[history.application.removesuffix(RECOVERY_SUFFIX)]
        application = application_type(history.options, recorder, destination, scratch, recovers=history.recovers)
        cluster.apply(manifest("Namespace", namespace))
        cleanup.callback(destination.remove)
        cleanup.callback(cluster.delete, "v1", "Namespace", None, namespace)
        cleanup.callback(recorder.close)
        recorder.start([*WATCHED, *application.custom_kinds()], application.project)
        destination.create()
        cluster.apply(PASSWORD_MANIFEST, namespace)
        return application


def _write_timeline(folder: Path, history: History, evidence: Evidence, recorder: Recorder) -> None:
    """Each line has the time in UTC too, which the logs use."""
    with (folder / "timeline.txt").open("w") as file:
        print(history, file=file)
        for at, subject, gone in (frame.change for frame in evidence.frames):
            clock = time.strftime("%H:%M:%S", time.gmtime(recorder.epoch + at))
            print(f"{clock} {at:6.1f} s  {'gone: ' if gone else ''}{subject}", file=file)
