"""The Job controller and the Job that rebuilds a single-member cluster from a surviving volume.

The cleanup Job only deletes a copy of that data, so here it completes without any effect.
"""

from __future__ import annotations

import msgspec

from common.kube.objects import Job, JobCondition, JobStatus
from common.kube.resource import JOB, POD, PVC
from etcd_operator.objects.restore import RESTORE_PART_LABEL
from tests.support.simulation.api import Api
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import EtcdChecker
from tests.support.simulation.etcd.raft import DataDir, Entry
from tests.support.simulation.trace import Trace


class Jobs:
    """Runs Jobs one at a time, each once its volume is free."""

    def __init__(self, api: Api, kubernetes: Kubernetes, etcd: Etcd, checker: EtcdChecker, trace: Trace) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._etcd = etcd
        self._checker = checker
        self._trace = trace

    def run(self) -> None:
        """Run the pending Jobs that can start."""
        for job in list(self._api.of(JOB).values()):
            part = job.metadata.labels.get(RESTORE_PART_LABEL)
            if job.end is None and part == "tidy":
                done = JobStatus(conditions=(JobCondition("Complete", "True"),))
                self._api.put_status(JOB, msgspec.structs.replace(job, status=done))
            if job.end is not None or part != "rebuild":
                continue
            pvc = self._api.get(PVC, _claim_of(job))
            pod = _claim_of(job).removeprefix("data-")
            volume = None if pvc is None else self._kubernetes.volumes[pvc.metadata.uid]
            if self._api.get(POD, pod) is not None:
                continue  # only one pod at a time can mount the volume
            if volume is not None and volume.data is not None:
                self._force_new_cluster(pod, volume.data)
                status = JobStatus(conditions=(JobCondition("Complete", "True"),))
            else:
                status = JobStatus(conditions=(JobCondition("Failed", "True", "Failed", "there is no data"),))
            self._api.put_status(JOB, msgspec.structs.replace(job, status=status))

    def _force_new_cluster(self, pod: str, data: DataDir) -> None:
        """Imitate `etcd --force-new-cluster`, which drops uncommitted entries and all other members."""
        self._checker.forces(data)
        self._trace.log("{} becomes a single-member cluster", pod)
        del data.log[data.commit :]
        config = {data.member: data.config[data.member]}
        data.term += 1
        data.log.append(Entry(data.term, config=config))
        data.commit_to(len(data.log))
        kept = {e.write for e in data.log}
        self._etcd.acknowledged = [w for w in self._etcd.acknowledged if w in kept]


def _claim_of(job: Job) -> str:
    volumes = msgspec.json.decode(_raw(job))["template"]["spec"]["volumes"]
    return next(str(v["persistentVolumeClaim"]["claimName"]) for v in volumes if "persistentVolumeClaim" in v)


def _raw(job: Job) -> msgspec.Raw:
    assert isinstance(job.spec, msgspec.Raw)
    return job.spec
