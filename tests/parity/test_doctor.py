"""`triad doctor` also judges a Prometheus that prometheus-operator runs."""

import os

import pytest

from tests.parity.live import Server, prometheus_operator
from tests.support.cli.monitoring import installed


@pytest.mark.timeout(600)
def test_remedies_lead_to_a_prometheus_that_has_the_monitors_and_rules(tmp_path):
    kubeconfig = os.environ["KUBECONFIG"]
    Server(kubeconfig).install_types()
    with (
        installed(kubeconfig) as stack,
        prometheus_operator(kubeconfig, tmp_path / "log", f"--namespaces={stack.team},{stack.system}"),
    ):
        stack.start_prometheus()
        stack.run_remedies(stack.warnings("does not select"))
        stack.until_watched()
        stack.edit(enforcedNamespaceLabel="namespace")
        assert len(stack.warnings("enforcedNamespaceLabel")) == 2
        stack.set_ready(False)
        assert stack.warnings("has no ready pod")
        stack.cluster.delete("monitoring.coreos.com/v1", "Prometheus", stack.team, "main")
