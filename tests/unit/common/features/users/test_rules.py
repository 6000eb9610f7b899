"""What the plan of a user reports."""

from common.features.users.observation import UserObservation
from common.features.users.rules import analyze
from common.resources.decode import decode
from common.sdk import Key, Reason
from tests.integration.control.safe_operator import POLICY


def plan(**facts):
    user = decode(POLICY.kind, {"metadata": {"namespace": "shop", "name": "app"}, "spec": {"clusterName": "db"}})
    key = Key(POLICY.kind.key, "shop", "app")
    return analyze(UserObservation(key=key, resource=user, now=0, secret_name="app-safe", **facts))


def test_the_expiry_is_exported_while_a_renewal_is_blocked_but_not_for_a_stopped_cluster():
    blocked = plan(certificate_validity=(0, 600), problem=Reason("CertificateUnusable", ""))
    assert blocked.metrics["certificate_expiry_timestamp_seconds"] == 600
    assert plan(certificate_validity=(0, 600), problem=Reason("ClusterStopped", "")).metrics == {}


def test_a_spec_is_not_recorded_as_accepted_before_its_cluster_has_judged_it():
    assert plan(cluster_found=False, problem=Reason("ClusterNotFound", "")).provisional
    assert not plan(problem=Reason("Provisioning", "")).provisional
