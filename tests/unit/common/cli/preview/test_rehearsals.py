"""`triad plan --offline` of a rehearsal."""

import pytest
import yaml

from tests.support.cli import samples


@pytest.mark.parametrize("with_cluster", [True, False])
@pytest.mark.parametrize("application", ["etcd", "es", "prometheus"])
def test_rehearsal_is_valid_without_a_live_cluster(plan, application, with_cluster):
    cluster = samples.manifest(application)
    del cluster["status"]
    rehearsal = {
        "apiVersion": "data.triad.dev/v1",
        "kind": cluster["kind"].removesuffix("Cluster") + "Rehearsal",
        "metadata": {"name": "try"},
        "spec": {"prometheusName" if application == "prometheus" else "clusterName": "db", "template": cluster["spec"]},
    }
    code, output, errors = plan(yaml.safe_dump_all([rehearsal, cluster if with_cluster else None]), "--offline")
    assert code == 0, output + errors
    assert "disposable copy of db" in output
