"""A cluster is not green while a loss would follow a `restoreFrom` that it did not start with."""

import json

import pytest

from common.keys.user_keys import RESTORE_FROM
from common.testing.kubernetes.documents import condition_of
from etcd_operator.api import v1_restore
from tests.conformance.etcd.test_lineage import sites
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.test_verdict import APPLICATIONS, becomes, met, with_the_replicated_application

__all__ = ["met", "sites", "with_the_replicated_application"]


def ask(scenario, request):
    if isinstance(scenario.adapter, Prometheus):
        scenario.user.annotate(RESTORE_FROM, json.dumps(request))
    else:
        scenario.user.manifest["spec"].pop("restoreFrom", None)
        scenario.user.edit({"spec": {"restoreFrom": request}})


@pytest.mark.parametrize("application", APPLICATIONS)
def test_later_request_is_reported_also_while_paused(met):
    def expect_pending(request, effect):
        ask(met, request)
        assert met.wait(120, lambda: effect in str(condition_of(met.user.cluster, "RestoreFromPending")))
        becomes(met, "Unknown", "Unknown")

    expect_pending({"predecessor": "other"}, "wait until other is deleted")
    ask(met, {"optional": True})
    becomes(met, "Met", "True")
    met.request("pause")
    met.wait(20)
    expect_pending({"empty": "Once"}, "start empty")


@pytest.mark.parametrize("past", ["recreated", "late schedule", "restored in place"])
def test_later_source_is_reported_whatever_the_past_of_the_cluster(sites, past):
    if past == "late schedule":
        sites.user.edit({"spec": {"snapshots": None}})
        sites.user.submit()
        sites.serve()
        sites.adapter.is_writing = False
        sites.scenario.wait(3700)
    sites.apply("east", restore=None)
    sites.serve_and_back_up()
    if past == "recreated":
        sites.recreate()
        sites.serve()
    if past == "restored in place":
        sites.run(v1_restore.KIND, source={})
    ask(sites.scenario, {"key": list(sites.adapter.jobs.bucket)[-1]})
    sites.expect_condition("RestoreFromPending")
