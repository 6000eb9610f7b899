"""A finding has the field that the check was looking at, whatever its message looks like."""

import pytest

from common.control.verdict import condition_findings
from prom_operator.config.errors import ConfigError, ResourceRef
from tests.support.prom.observations import EVERYTHING, Cluster, prometheus, rules


def test_field_of_a_skipped_rule_can_have_a_key_that_the_user_chose():
    broken = rules("r", {"alert": "A", "expr": "up == 0", "annotations": {"runbook-url": "{{ nothing }}"}})
    plan = Cluster(prometheus(**EVERYTHING), broken).plan()
    (finding,) = (found for found in condition_findings(plan.conditions) if found.reason == "InvalidTemplate")
    assert finding.field == "spec.groups[0].rules[0].annotations.runbook-url"


def test_first_word_of_a_message_is_not_a_field():
    error = ConfigError("InvalidDiscovery", "scaleway: accessKey must be a key")
    assert error.skipping(ResourceRef("ScrapeConfig", "shop", "a")).finding.field == ""


@pytest.mark.parametrize(
    ("spec", "field"),
    [
        ({"web": {"tlsConfig": {"certFile": "/a.crt"}}}, "spec.web.tlsConfig"),
        ({"remoteWrite": [{"url": "http://a", "headers": {"Host": "b"}}]}, "spec.remoteWrite[0].headers"),
    ],
)
def test_rejection_of_a_server_has_its_field(spec, field):
    (reason,) = Cluster(prometheus(**spec)).plan().reasons
    assert reason.field == field
    assert reason.message.startswith(f"{field}: ")
