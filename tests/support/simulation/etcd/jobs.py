"""The Job controller, and what the one Job does that works on etcd's data: a cluster of one, made of a survivor.

Another takes the copy of that data away, which nothing here rests on.
"""

from __future__ import annotations

import msgspec

from common.kube.objects import Job, JobCondition, JobStatus
from common.kube.resource import JOB, POD, PVC
from etcd_operator.objects.restore import RESTORE_PART_LABEL
from tests.support.simulation.api import Api
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import Judge
from tests.support.simulation.etcd.raft import DataDir, Entry
from tests.support.simulation.trace import Trace


class Jobs:
    """Runs them, one after the other, when their volume is free."""

    def __init__(self, api: Api, kubernetes: Kubernetes, etcd: Etcd, judge: Judge, story: Trace) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._etcd = etcd
        self._judge = judge
        self._story = story

    def run(self) -> None:
        """What is to be run and can be."""
        for job in list(self._api.of(JOB).values()):
            part = job.metadata.labels.get(RESTORE_PART_LABEL)
            if job.end is None and part == "tidy":
                done = JobStatus(conditions=(JobCondition("Complete", "True"),))
                self._api.put_status(JOB, msgspec.structs.replace(job, status=done))
            if job.end is not None or part != "rebuild":
                continue
            claim = self._api.get(PVC, _claim_of(job))
            pod = _claim_of(job).removeprefix("data-")
            volume = None if claim is None else self._kubernetes.volumes[claim.metadata.uid]
            if self._api.get(POD, pod) is not None:
                continue  # a volume can be used by one pod at a time
            if volume is not None and volume.data is not None:
                self._force_new_cluster(pod, volume.data)
                status = JobStatus(conditions=(JobCondition("Complete", "True"),))
            else:
                status = JobStatus(conditions=(JobCondition("Failed", "True", "Failed", "there is no data"),))
            self._api.put_status(JOB, msgspec.structs.replace(job, status=status))

    def _force_new_cluster(self, pod: str, data: DataDir) -> None:
        """etcd --force-new-cluster: what was not known to be committed goes, and so do all other members."""
        self._judge.forces(data)
        self._story.say("{} becomes a cluster of one", pod)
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
