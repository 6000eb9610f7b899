"""Check with promtool that each Prometheus release accepts the configuration, whichever field a resource adds."""

from __future__ import annotations

import os
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

from deploy.local.releases import compiled_binaries
from prom_operator.api.monitors import PodMonitorSpec, ProbeSpec, ServiceMonitorSpec
from prom_operator.api.scrape_configs import ScrapeConfigSpec
from prom_operator.api.v1 import PrometheusSpec
from tests.integration.prom.field_variants import field_variants
from tests.parity.cases import API, COMMON, VERSION_OF, Case, Manifest, cases
from tests.parity.ours import written

MONITORS = {
    "ServiceMonitor": ServiceMonitorSpec, "PodMonitor": PodMonitorSpec, "Probe": ProbeSpec,
    "ScrapeConfig": ScrapeConfigSpec,
}  # fmt: skip


def manifest(kind: str, name: str, spec: dict[str, Any]) -> Manifest:
    metadata = {"name": name, "namespace": "n"}
    return {"apiVersion": f"{API}/{VERSION_OF.get(kind, 'v1')}", "kind": kind, "metadata": metadata, "spec": spec}


def configuration(version: str, spec: dict[str, Any], *monitors: Manifest) -> str:
    server = manifest("Prometheus", "p", {**spec, "version": f"v{version}"})
    (output,) = written(Case("n", "", (("Prometheus", "p"),), (server, *monitors))).values()
    return output.configuration


def check(version: str, folder: Path, texts: dict[str, str], *flags: str) -> None:
    for name, text in texts.items():
        (folder / name).write_text(text, encoding="utf-8")
    promtool = compiled_binaries("prometheus", version) / "promtool"  # Debian removes most kinds of service discovery
    command = [str(promtool), "check", "config", "--syntax-only", *flags, *texts]
    environment = {**os.environ, "AWS_EC2_METADATA_DISABLED": "true"}
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)
    wrong = [line for line in (done.stdout + done.stderr).splitlines() if "SUCCESS" not in line and line.strip()]
    assert done.returncode == 0, "\n".join(wrong)


def assert_monitor_fields_accepted(version: str, tmp_path: Path) -> None:
    """Check all variants in one file, where a single invalid one would break all others."""
    monitors = [
        manifest(kind, field, spec)
        for kind, type_ in MONITORS.items()
        for field, spec in field_variants(kind, type_).items()
    ]
    text = configuration(version, COMMON["Prometheus"], *monitors)
    assert text.count("job_name:") > len(monitors) / 2, "too many variants are skipped for the test to be meaningful"
    check(version, tmp_path, {"all": text})


def assert_server_fields_accepted(version: str, tmp_path: Path) -> None:
    specs = field_variants("Prometheus", PrometheusSpec)
    texts = {field: configuration(version, spec) for field, spec in specs.items()}
    taken = {field: text for field, text in texts.items() if text}
    assert len(taken) > len(specs) / 2, "too many variants are rejected for the test to be meaningful"
    check(version, tmp_path, taken)


def assert_parity_cases_accepted(version: str, tmp_path: Path, *, agents: bool) -> None:
    """Check each case as this release, including those with values that a Prometheus would reject."""
    texts = {}
    for case in cases():
        if case.of_agents == agents:
            server = case.manifests[0]
            others = case.manifests[len(case.prometheuses) :]
            server = {**server, "spec": {**server["spec"], "version": f"v{version}"}}
            (output,) = written(replace(case, prometheuses=case.prometheuses[:1], manifests=(server, *others))).values()
            texts[case.namespace] = output.configuration
    taken = {name: text for name, text in texts.items() if text}
    assert len(taken) > len(texts) / 2, "too many cases are rejected for the test to be meaningful"
    check(version, tmp_path, taken, *(["--agent"] if agents else []))
