"""The default demo as a user runs it: all three applications are created, scaled, snapshotted and restored."""

import json
import os
import re
import subprocess
import sys

import pytest

from deploy.install.kubeconfig import ROOT
from deploy.local import containerd, settings
from deploy.local.shell import run

pytestmark = pytest.mark.timeout(3000)  # the demo builds its own programs and images


@pytest.fixture(scope="module")
def output():
    lines = []
    with subprocess.Popen([sys.executable, "-m", "deploy.demo"], cwd=ROOT, stdout=subprocess.PIPE, text=True) as demo:
        try:
            for line in demo.stdout:
                print(line, end="", flush=True)
                lines.append(line)
            assert demo.wait() == 0, "".join(lines).partition("FAILED")[2]
        finally:
            demo.kill()
    return "".join(lines)


@pytest.mark.parametrize(
    ("application", "restored_data"),
    [
        ("etcd", "50 of 50 keys in config-copy"),
        ("Elasticsearch", "50 of 50 documents in search-copy"),
        ("Prometheus", r" ([1-9]\d*) of \1 scrapes in metrics-copy"),
    ],
    ids=["etcd", "elasticsearch", "prometheus"],
)
def test_life_cycle_keeps_the_data(output, application, restored_data):
    steps = re.findall(rf"^ +{application} +(\w+)", output.partition("Summary")[2], re.M)
    assert steps == ["ready", "scaled", "snapshotted", "recovered" if application == "etcd" else "restored"]
    assert re.search(restored_data, output)


def test_first_cluster_needs_no_compiled_etcd_and_reports_its_time(output):
    before, _, after = output.partition("The first cluster is ready, ")
    assert "runs Debian's etcd" in before
    assert re.match(r"\d+ s after the demo was started", after)


def test_etcd_release_of_the_manual_is_loaded(output):
    instance = settings.instance_of(os.environ["KUBECONFIG"])
    images = run(["ctr", "--address", containerd.socket(instance), "--namespace", "k8s.io", "images", "list", "-q"])
    assert "quay.io/coreos/etcd:v3.6.16" in images.split()


def test_etcd_is_recovered_to_the_revision_before_the_accident(output):
    accident = int(re.search(r"revision (\d+) deleted", output)[1])
    assert re.search(rf"^Restored from .* up to revision {accident - 1} ", output, re.M)
    assert "config-copy also has last-write" in output


def test_the_command_previews_and_shows_the_clusters(output):
    assert len(re.findall(r"^Plan: 1 to update; \d pods? added(?:, 1 warning)?\.$", output, re.M)) == 3
    status = output.partition("$ triad -n triad-demo status")[2]
    clusters = {
        f"{name}{suffix}" for name in ("etcd/config", "es/search", "prometheus/metrics") for suffix in ("", "-copy")
    }
    assert set(re.findall(r"^(\w+/\S+) ", status, re.M)) == clusters


def test_export_command_provides_the_etcdctl_of_the_quickstart(output):
    export = re.search(r"^  (export .*)", output, re.M)[1]
    script = f"{export}; command -v etcdctl; triad -n triad-demo connect config -- etcdctl member list"
    program, *members = subprocess.check_output(["bash", "-ec", script], text=True).splitlines()
    assert program == str(ROOT / ".out/bin/etcdctl")
    assert len(members) == 5


def test_closing_hints_work(output):
    hints = "\n".join(re.findall(r"^  (.*)", output.partition("Try these commands:")[2], re.M))
    printed = subprocess.check_output(["bash", "-eo", "pipefail", "-c", hints], text=True)
    targets = json.loads(printed.splitlines()[-1])["data"]["activeTargets"]
    assert {"config-0", "prometheus-metrics-0"} <= {t["labels"]["pod"] for t in targets if t["health"] == "up"}
