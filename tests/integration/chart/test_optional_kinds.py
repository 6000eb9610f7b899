"""An operator whose RBAC predates its user kind."""

import json

import pytest

from tests.integration.chart.test_operators import APPLICATIONS
from tests.support.planning import resource


@pytest.mark.parametrize("cluster_wide", [True, False])
def test_clusters_are_managed_without_the_user_kind_and_users_once_it_is_allowed(release, cluster_wide):
    team = release.create_namespace()
    release.install(watchNamespaces=[] if cluster_wide else [team])
    release.start("etcd-operator")
    release.stop()
    kind = "ClusterRole" if cluster_wide else "Role"
    roles = release.cluster.list_("rbac.authorization.k8s.io/v1", kind, None if cluster_wide else team)
    (role,) = (
        role
        for role in roles
        if "etcdusers/status" in str(role["rules"]) and release.namespace in str(role["metadata"])
    )
    patch = ("patch", kind, role["metadata"]["name"], "-n", team, "-p")
    release.kubectl(*patch, json.dumps({"rules": role["rules"]}).replace("etcdusers", "others"))

    release.start("etcd-operator")
    spec = {"clusterName": "absent", "permissions": [{"key": "/app/", "prefix": True}]}
    release.cluster.apply(resource("EtcdUser", "app", spec, "data.triad.dev/v1"), team)
    release.kubectl("create", "-n", team, "-f-", stdin=APPLICATIONS.partition("---")[0])
    release.wait_for("apps/v1", "StatefulSet", team, "db")
    assert release.logs().count("Skipping a kind that cannot be read") == 1

    release.kubectl(*patch, json.dumps({"rules": role["rules"]}))
    release.eventually(lambda: "ClusterNotFound" in release.kubectl("get", "etcduser", "app", "-n", team))
    release.cluster.apply(resource("EtcdUser", "later", spec, "data.triad.dev/v1"), team)
    release.eventually(lambda: "ClusterNotFound" in release.kubectl("get", "etcduser", "later", "-n", team))
