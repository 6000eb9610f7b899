"""Standbys, a hibernated cluster and an ElasticsearchConfig outlast the upgrade, and can be used afterwards."""

import copy

import pytest

from common.keys import etcd_keys
from deploy.install.waiting import State
from tests.upgrade.operations import TEMPLATES, has_condition
from tests.upgrade.scenario import wait
from tests.upgrade.stream import PREFIX

pytestmark = pytest.mark.timeout(1800)  # the first test includes the whole setup

both_streams = pytest.mark.parametrize("stream_name", ["plain", "encrypted"])


@both_streams
def test_a_standby_follows_the_writes_of_both_streamers(upgraded, stream_name):
    standby = upgraded.operations.standbys[stream_name]
    last = max(upgraded.streams[stream_name].revisions.values())

    def caught_up():
        status = standby.resource()["status"]
        return State(status.get("standby", {}).get("revision", 0) >= last, str(status))

    wait(f"revision {last} on {standby.name}", caught_up)
    wait(standby.name, has_condition, standby.resource, "Ready")


@pytest.mark.parametrize("name", ["encrypted", "standby"])
def test_no_pod_started_or_restarted(upgraded, name):
    upgraded.await_reconcile(name)
    before = upgraded.old_workloads[name]
    assert before["templates"]
    assert before["containers"]
    assert upgraded.workload(name) == before


def test_the_hibernated_cluster_stays_down_and_gets_only_the_new_probe_and_placement(upgraded):
    """It has no pod that the change could restart."""
    upgraded.await_reconcile("hibernated")
    expected = copy.deepcopy(upgraded.old_workloads["hibernated"])
    assert not expected["containers"]
    ((uid, template),) = expected["templates"].items()
    found = upgraded.workload("hibernated")
    template["metadata"].setdefault("annotations", {})[etcd_keys.TOLERATES_DEFRAGMENTATION] = "true"
    template["spec"]["containers"][0]["livenessProbe"]["httpGet"]["path"] = "/livez?exclude=serializable_read"
    template["spec"]["affinity"] = {"podAntiAffinity": found["templates"][uid]["spec"]["affinity"]["podAntiAffinity"]}
    assert found == expected


def test_the_encrypted_stream_stores_no_data_in_plain_text(upgraded):
    """Its other objects are JSON records, which are not encrypted."""
    keys = [key for key in upgraded.bucket.objects("encrypted/") if key.removesuffix(".age").endswith((".db", ".seg"))]
    assert {key.split(".")[-2] for key in keys} == {"db", "seg"}
    assert [key for key in keys if not upgraded.bucket.read(key).startswith(b"age-encryption.org/")] == []


@both_streams
def test_a_standby_is_promoted_with_all_data(upgraded, stream_name):
    standby = upgraded.operations.standbys[stream_name]
    standby.edit({"standby": {"promote": True, "notifyPrimary": False}})  # later tests use the primary
    # The promotion restarts the pod, which would break a port forward.
    wait("the promotion", has_condition, standby.resource, "Available")
    wait("the restart after it", has_condition, standby.resource, "Ready")
    upgraded.tours["etcd"].verify(standby)
    written = set(upgraded.streams[stream_name].revisions)
    wait("the streamed keys", lambda: State(standby.keys(PREFIX) == written, "they differ"))


def test_the_hibernated_cluster_resumes_with_its_data(upgraded):
    etcd = upgraded.operations.hibernated
    assert has_condition(etcd.resource, "Hibernated").ready
    etcd.edit({"hibernated": False})
    upgraded.tours["etcd"].verify(etcd)


def test_the_config_still_owns_the_items_that_the_release_created(upgraded):
    elasticsearch = upgraded.applications["elasticsearch"]

    def templates():
        listed = elasticsearch.call("GET", "/_index_template")["index_templates"]
        return {one["name"] for one in listed} & TEMPLATES.keys()

    assert templates() == {"orders", "invoices"}
    upgraded.operations.apply_config({"orders": TEMPLATES["orders"]})
    assert templates() == {"orders"}
    settings = elasticsearch.call("GET", "/_cluster/settings?flat_settings=true")["persistent"]
    assert settings["search.max_buckets"] == "20000"
