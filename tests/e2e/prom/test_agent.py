"""A real agent scrapes targets and writes the samples to a real Prometheus over HTTPS."""

from __future__ import annotations

import base64
import time

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import Server

SERVICE = "prometheus-operated"
SECURE = "https:prometheus-p-0"
"""The pod name with the prefix that makes the API server proxy use TLS."""


def give_certificate(server: Server) -> None:
    """Create the Secret `web` with a certificate for the host name that the agent uses."""
    now = time.time()
    ca = generate_ca("web", now)
    pair = issue_certificate(ca, Subject(common_name="p", names=(SERVICE,), server=True), now, 3600)
    stored = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}
    data = {name: base64.b64encode(value).decode() for name, value in stored.items()}
    server.cluster.apply(
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "web"}, "data": data}, server.namespace
    )


def test_agent_writes_its_samples_over_https(server: Server) -> None:
    give_certificate(server)
    certificate = {
        "cert": {"secret": {"name": "web", "key": "tls.crt"}},
        "keySecret": {"name": "web", "key": "tls.key"},
    }
    server.create(
        podMonitorSelector={"matchLabels": {"for": "nobody"}}, enableRemoteWriteReceiver=True,
        web={"tlsConfig": certificate},
    )  # fmt: skip
    itself = {"matchLabels": {"app.kubernetes.io/name": "prometheus-agent"}}
    server.apply("PodMonitor", "agents", {"selector": itself, "podMetricsEndpoints": [{"port": "web"}]})
    end = {
        "url": f"https://{SERVICE}:9090/api/v1/write",
        "tlsConfig": {"ca": {"secret": {"name": "web", "key": "ca.crt"}}},
    }
    spec = {"serviceAccountName": "prometheus", "scrapeInterval": "1s", "podMonitorSelector": {}, "remoteWrite": [end]}
    agent = {"apiVersion": "monitoring.coreos.com/v1alpha1", "kind": "PrometheusAgent", "metadata": {"name": "p"}}
    server.cluster.apply({**agent, "spec": spec}, server.namespace)
    server.wait()
    desired = f'up{{job="{server.namespace}/agents", prometheus="{server.namespace}/p"}} == 1'
    eventually(lambda: State(bool(server.query(desired, SECURE)), "nothing has arrived yet"), 120)
    # Reloads also use HTTPS.
    server.edit(podMonitorSelector={"matchLabels": None})
    job = f"podMonitor/{server.namespace}/agents/0"
    eventually(lambda: State(job in server.configuration(SECURE), "not loaded yet"), 30)
