"""Every address field takes an IPv6 address."""

import pytest

from tests.support.prom import alertmanager
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    alertmanager_config,
    config_text,
    prometheus,
    resource,
    service_monitor,
)

HOST = "[2001:db8::1]:9115"
URL = f"https://{HOST}/a"
TARGETS = {"staticConfig": {"static": ["a.example"]}}


def scrape_config(**spec):
    return resource("ScrapeConfig", "s", spec) | {"apiVersion": "monitoring.coreos.com/v1alpha1"}


def problems(plan):
    return [c.message for c in plan.conditions if c.status == "False" and c.type.startswith(("Config", "Accepted"))]


@pytest.mark.parametrize(
    "selected",
    [
        resource("Probe", "p", {"prober": {"url": HOST}, "targets": TARGETS}),
        resource("Probe", "p", {"prober": {"url": "prober", "proxyUrl": URL}, "targets": TARGETS}),
        resource("Probe", "p", {"prober": {"url": "prober"}, "targets": {"staticConfig": {"static": [HOST]}}}),
        service_monitor(endpoints=[{"port": "web", "proxyUrl": URL, "noProxy": "2001:db8::/32"}]),
        scrape_config(staticConfigs=[{"targets": [HOST]}]),
        scrape_config(httpSDConfigs=[{"url": URL}]),
        scrape_config(consulSDConfigs=[{"server": HOST}]),
        scrape_config(kubernetesSDConfigs=[{"role": "Pod", "apiServer": URL}]),
        scrape_config(dockerSDConfigs=[{"host": f"tcp://{HOST}"}]),
        scrape_config(dockerSwarmSDConfigs=[{"host": f"tcp://{HOST}", "role": "Nodes"}]),
        scrape_config(puppetDBSDConfigs=[{"url": URL, "query": "a"}]),
        *(scrape_config(**{f"{name}SDConfigs": [{"server": URL}]}) for name in ("eureka", "kuma", "nomad")),
    ],
)
def test_scraping(selected):
    plan = Cluster(prometheus(**EVERYTHING), selected).plan()
    assert problems(plan) == [] and HOST in config_text(plan)


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("Prometheus", {"remoteWrite": [{"url": URL, "proxyUrl": URL}], "remoteRead": [{"url": URL}]}),
        ("Prometheus", {"externalUrl": URL, "apiserverConfig": {"host": URL}, "tracingConfig": {"endpoint": HOST}}),
        ("Prometheus", {"hostAliases": [{"ip": "2001:db8::1", "hostnames": ["a"]}]}),
        ("Alertmanager", {"externalUrl": URL, "additionalPeers": [HOST], "clusterAdvertiseAddress": HOST}),
        ("ThanosRuler", {"queryEndpoints": [HOST], "alertmanagersUrl": [URL], "alertQueryUrl": URL}),
    ],
)
def test_servers(kind, spec):
    plan = Cluster(resource(kind, "p", spec)).plan(kind=kind)
    assert plan.steps and not plan.rejects_spec


@pytest.mark.parametrize(
    "integration",
    [{"webhookConfigs": [{"url": URL}]}, {"emailConfigs": [{"to": "a@b.c", "from": "a@b.c", "smarthost": HOST}]}],
)
def test_receivers(integration):
    own = f"global: {{smtp_smarthost: '{HOST}', slack_api_url: '{URL}'}}\n{alertmanager.BASE_CONFIG}"
    plan = alertmanager.planned(alertmanager_config(spec={"receivers": [{"name": "us", **integration}]}), own=own)
    assert problems(plan) == [] and alertmanager.config_text(plan).count(HOST) == 3
