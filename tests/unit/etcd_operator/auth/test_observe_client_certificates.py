"""Authentication is enabled only once every member would recognize the operator."""

import msgspec
import pytest

from etcd_operator.auth.observe_client_certificates import with_certificate_checks
from tests.support.etcd.observations import applied, cluster, new, next_actions
from tests.support.etcd.operations import (
    outside_window,
)
from tests.unit.etcd_operator.auth.test_rules import with_auth


class FakeLookup:
    """Serves the pods that the operator builds for a TLS setting."""

    def __init__(self, client_authentication):
        observed = new(tls={"mode": "Own", "clientAuthentication": client_authentication})
        self._spec = applied(observed, "StatefulSet")["spec"]["template"]["spec"]

    async def live(self, resource, namespace, name, type_):
        return msgspec.convert({"metadata": {"name": name, "uid": cluster().pod(name).uid}, "spec": self._spec}, type_)


@pytest.mark.parametrize(("verifies", "expected"), [(True, "ChangeAuth"), (False, "RestartMember db-2")])
async def test_members_restart_first_even_outside_the_window(verifies, expected):
    observed = await with_certificate_checks(outside_window(with_auth({}, outdated="abc")), FakeLookup(verifies))
    assert {"ChangeAuth", "RestartMember db-2"}.intersection(next_actions(observed)) == {expected}
