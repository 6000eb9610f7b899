"""Which users a cluster admits."""

import pytest

from common.resources.decode import decode
from tests.integration.control.safe_operator import POLICY, SAFE

CLUSTER = decode(
    SAFE, {"metadata": {"namespace": "data", "name": "db"}, "spec": {"allowed": [{"name": "shop", "level": 2}]}}
)


@pytest.mark.parametrize(
    ("namespace", "level", "code"),
    [("data", 9, None), ("shop", 2, None), ("shop", 3, "PermissionsNotAllowed"), ("other", 1, "NamespaceNotAllowed")],
)
def test_another_namespace_gets_only_what_the_cluster_allows_it(namespace, level, code):
    spec = {"clusterName": "db", "clusterNamespace": "data", "level": level}
    user = decode(POLICY.kind, {"metadata": {"namespace": namespace, "name": "app"}, "spec": spec})
    assert getattr(POLICY.rejection(user, CLUSTER), "code", None) == code
    assert (POLICY.admitted(user, CLUSTER) is user) == (code is None)
