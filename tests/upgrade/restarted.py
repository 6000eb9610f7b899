"""Clusters that serve although a new cluster in their place would stay closed."""

from deploy.install.waiting import State
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.upgrade.scenario import THREADS, Scenario, wait


class Restarted(Scenario):
    """The release starts each application empty beside the backups of a lost one, and restores a second Prometheus."""

    def __init__(self, cluster, namespace, bucket, release):
        super().__init__(cluster, namespace, bucket, release)
        self.applications = {name: tour.application for name, tour in self.tours.items()}
        self.applications["restored-prometheus"] = self.tours["prometheus"].copy

    def create(self):
        list(THREADS.map(self._create_predecessor, self.tours))
        lose_namespace(self)
        self.bucket.give_access(self.cluster, self.namespace)
        list(THREADS.map(self._start_empty, self.tours))

    def record(self):
        self.old_workloads = {name: self.workload(name) for name in self.applications}
        self.old_endpoints = {name: self.endpoints(name) for name in self.applications}

    def _create_predecessor(self, name):
        self.create_with_schedule(name)
        self.tours[name].write()
        self.run_job(self.cron_job(name))

    def _start_empty(self, name):
        tour = self.tours[name]

        def reported():
            conditions = tour.application.resource()["status"]["conditions"]
            return State(any(one["reason"] == "EarlierBackupsExist" for one in conditions), str(conditions))

        self.create_with_schedule(name)
        wait(f"the earlier backups of {name}", reported)
        tour.write()
        if name == "prometheus":
            tour.snapshot(self.bucket.destination("on-demand/prometheus"))
            tour.restore()
