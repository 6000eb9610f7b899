from common.control.combine import combine
from common.features.hibernation.status import report_missing_pvcs, report_stopped
from common.operations.settings import Hibernation
from tests.support.readiness import cases


def test_a_hibernated_cluster_that_lost_a_pvc_is_not_ready():
    def verdict(*missing):
        plan = combine(report_stopped(Hibernation(requested=True, stopped=True), (), ()), report_missing_pvcs(missing))
        return cases()["ready"].stored.reported(plan).verdict

    assert verdict() == "True Hibernated"
    assert verdict("data-db-0") == "False VolumesMissing Stalled"
