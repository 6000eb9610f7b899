"""The permissions that a configuration needs for service discovery."""

import pytest

from common.cli.doctor.permissions import describe_permissions
from prom_operator.cli.doctor import discovery_permissions

OWN = {"namespaces": {"own_namespace": True}}


@pytest.mark.parametrize(
    ("discovery", "expected"),
    [
        ({"role": "pod", "namespaces": {"names": ["a", "b"]}}, {"a": "list/watch pods", "b": "list/watch pods"}),
        ({"role": "endpoints"}, {None: "list/watch endpoints, list/watch services, list/watch pods"}),
        (
            {"role": "pod", "attach_metadata": {"node": True}, **OWN},
            {"own": "list/watch pods", None: "list/watch nodes"},
        ),
        ({"role": "node", **OWN}, {None: "list/watch nodes"}),
        ({"role": "pod", "api_server": "https://other.example.com"}, {}),
        ({"role": ["pod"], "namespaces": 3}, {}),
    ],
)
def test_scrape_jobs_and_alertmanagers(discovery, expected):
    jobs = [{"kubernetes_sd_configs": [discovery]}]
    for config in ({"scrape_configs": jobs}, {"alerting": {"alertmanagers": jobs}}):
        needs = discovery_permissions([config, "not a mapping"], "own")
        assert {scope: describe_permissions(needed) for scope, needed in needs.items()} == expected
