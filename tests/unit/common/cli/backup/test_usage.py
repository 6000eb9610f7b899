"""Which resources keep the backups of etcd/db in s3://backups/default/db."""

import pytest

from common.cli.backup.places import find_places
from common.cli.backup.subject import find_subject
from common.cli.backup.usage import read_usage
from common.cli.errors import CommandError
from tests.support.cli.local_jobs import LocalJobs

HERE = {"bucket": "backups", "prefix": "default/db"}
NEIGHBOR = {"bucket": "backups", "prefix": "default/db2"}
VERSION = {"version": "3.6.16"}
LEGACY = "etcd.database.coreos.com/v1beta2"


def scheduled(destination, **fields):
    return VERSION | {"snapshots": [{"name": "hourly", "schedule": "@hourly", "destination": destination, **fields}]}


def job(*arguments):
    return {"template": {"spec": {"containers": [{"name": "backups", "args": ["etcd_operator", *arguments]}]}}}


@pytest.fixture
def api(tmp_path):
    api = LocalJobs(tmp_path)
    api.add("EtcdCluster", "db", scheduled({"bucket": "backups"}), uid="own")
    return api


def usage(api, reference="etcd/db"):
    subject = find_subject(api, "default", reference, ())
    return read_usage(api, subject, find_places(api, subject)[0])


USERS = {
    "schedule": lambda to: ("EtcdCluster", scheduled(to)),
    "schedule in an invalid spec": lambda to: ("EtcdCluster", scheduled(to) | {"size": "many"}),
    "second copy": lambda to: (
        "EtcdCluster",
        scheduled({"bucket": "own"}, copy={"schedule": "@daily", "destination": to}),
    ),
    "standby": lambda to: ("EtcdCluster", VERSION | {"standby": {"destination": to}}),
    "restoreFrom": lambda to: ("EtcdCluster", VERSION | {"restoreFrom": {"destination": to}}),
    "restore": lambda to: ("EtcdRestore", {"clusterName": "x", "source": {"destination": to}}),
    "restore through another address": lambda to: (
        "EtcdRestore",
        {"clusterName": "x", "source": {"destination": to | {"endpoint": "http://s3.storage.svc"}}},
    ),
    "restore of a key": lambda to: (
        "EtcdRestore",
        {"clusterName": "x", "source": {"destination": {"bucket": "backups"}, "key": f"{to['prefix']}/1.db"}},
    ),
    "rehearsal": lambda to: ("EtcdRehearsal", {"clusterName": "x", "template": scheduled(to)}),
}


@pytest.mark.parametrize("user", USERS)
def test_a_resource_of_another_namespace_that_names_the_prefix_keeps_it(api, user):
    kind, spec = USERS[user](NEIGHBOR)
    api.add(kind, "neighbor", spec, namespace="team")
    assert usage(api).users == ()
    kind, spec = USERS[user](HERE)
    api.add(kind, "reader", spec, namespace="team")
    assert "reader in namespace team" in usage(api).users[0]


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("EtcdRestore", {"clusterName": "db"}),
        ("EtcdRestore", {"clusterName": "copy", "source": {"snapshotName": "manual"}}),
        ("EtcdRehearsal", {"clusterName": "db", "template": VERSION}),
    ],
)
def test_a_run_that_names_the_cluster_keeps_its_backups_until_it_ends(api, kind, spec):
    api.add("EtcdSnapshot", "manual", {"clusterName": "db"})
    api.add(kind, "elsewhere", spec, namespace="team")
    run = api.add(kind, "run", spec, status={"phase": "Pending"})
    assert usage(api).users == (f"{kind} run in namespace default has not finished, and may read it",)
    run["status"]["phase"] = "Succeeded"
    assert usage(api).users == ()


def test_a_legacy_restore_counts(api):
    api.add("EtcdRestore", "x", {"s3": {"path": "backups/default/db/1.db"}}, namespace="team", api_version=LEGACY)
    assert len(usage(api).users) == 1


def test_a_named_snapshot_is_kept_and_an_optional_restore_names_none(api):
    api.objects[0]["spec"]["restoreFrom"] = {"optional": True}
    api.add("EtcdSnapshot", "manual", {"clusterName": "db"}, status={"key": "default/db/1.db"})
    source = {"destination": HERE, "key": "default/db/2.db"}
    api.add("EtcdCluster", "test", VERSION | {"restoreFrom": source}, namespace="team", uid="test")
    found = usage(api)
    assert (found.users, found.references.keys()) == ((), {"default/db/1.db", "default/db/2.db"})
    assert (found.living.keys(), found.namesakes.keys()) == ({"own", "test"}, {"team/test"})


def test_a_running_copy_counts_and_a_listing_does_not(api):
    here = ("--bucket=backups", "--prefix=default/db")
    api.add("Job", "list", job("list-snapshots", *here), api_version="batch/v1")
    api.add("Job", "survey", job("backups", "--action=survey", *here), api_version="batch/v1")
    copy = api.add("Job", "copy", job("backups", "--action=copy", *here), api_version="batch/v1")
    assert [user.split()[:2] for user in usage(api).users] == [["Job", "copy"]]
    copy["status"] = {"conditions": [{"type": "Complete", "status": "True"}]}
    assert usage(api).users == ()


def test_the_sources_of_a_prometheus_recovery_count(api):
    api.add("PrometheusSnapshot", "daily", {"prometheusName": "db", "schedule": "@daily", "destination": HERE})
    spec = {"prometheusName": "x", "source": {}, "recovery": {"sources": [{"destination": HERE}]}}
    api.add("PrometheusRestore", "x", spec, namespace="team")
    assert len(usage(api, "prometheus/db").users) == 1


def test_an_elasticsearch_cluster_that_restores_from_a_neighbors_schedule_counts(api):
    spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 1}]}
    api.add("ElasticsearchCluster", "logs", scheduled({"bucket": "backups"}) | spec)
    api.add("ElasticsearchCluster", "test", spec | {"restoreFrom": {"clusterName": "logs"}})
    assert usage(api, "es/logs").users[0].startswith("es/test in namespace default names it in spec.restoreFrom")


@pytest.mark.parametrize(
    "plural", ["etcdclusters", "prometheuses", "etcdsnapshots", "etcdbackups", "etcdrestores", "etcdrehearsals", "jobs"]
)
def test_a_kind_that_may_not_be_listed_stops_everything(api, plural):
    api.forbidden.add(plural)
    with pytest.raises(CommandError, match=f"Nothing can be pruned.*{plural} is forbidden"):
        usage(api)
