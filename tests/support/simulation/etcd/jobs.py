"""The Job that rebuilds a single-member cluster from a surviving volume.

The cleanup Job only deletes a copy of that data, so here it completes without any effect.
"""

from __future__ import annotations

from common.kube.resource import POD
from common.testing.kubernetes.pods import FakePod, ProcessExit, Program
from common.testing.kubernetes.volumes import claims_of
from etcd_operator.restore.objects import RESTORE_PART_LABEL
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import EtcdChecker
from tests.support.simulation.etcd.raft import DataDir, Entry
from tests.support.simulation.objects import Objects
from tests.support.simulation.trace import Trace


class Jobs:
    """The programs in the pods of Jobs."""

    def __init__(self, api: Objects, etcd: Etcd, checker: EtcdChecker, trace: Trace) -> None:
        self._api = api
        self._etcd = etcd
        self._checker = checker
        self._trace = trace

    def run(self, pod: FakePod) -> Program:
        """Run the program of a pod."""
        if pod.labels.get(RESTORE_PART_LABEL) != "rebuild":
            return "{}"
        member = next(iter(claims_of(pod.manifest).values())).removeprefix("data-")
        while self._api.get(POD, member) is not None:
            yield 1.0  # only one pod at a time can mount the volume
        if pod.volume.data is None:
            raise ProcessExit("there is no data")
        self._force_new_cluster(member, pod.volume.data)
        return "{}"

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
