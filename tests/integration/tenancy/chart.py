"""Renders the chart's roles and policies. Run as a module, it regenerates deploy/user-roles and EXAMPLE_POLICY."""

import re
import subprocess
from pathlib import Path

import yaml

from deploy.local.tools import tool

ROOT = Path(__file__).parents[3]
ROLES = "user-roles.yaml"
POLICIES = "admission-policies.yaml"
PLAIN = {POLICIES: ROOT / "deploy/user-roles" / POLICIES, ROLES: ROOT / "deploy/user-roles/roles" / ROLES}
EXAMPLE_POLICY = ROOT / "deploy/examples/postgres/admission-policy.yaml"
HEADER = "# Generated from the Helm chart by `python -m tests.integration.tenancy.chart`. Do not edit.\n"
HELM_ONLY = re.compile(r"^ *(# Source|helm\.sh/chart|app\.kubernetes\.io/(instance|managed-by|version)):.*\n", re.M)


def render(*templates, values=(), release="triad", namespace="operators", kubernetes="1.30.0"):
    command = [tool("helm"), "template", release, ROOT / "deploy/helm/triad", f"--namespace={namespace}"]
    command += [f"--kube-version={kubernetes}", "--set=image.repository=registry.invalid/triad"]
    command += [f"--set={value}" for value in values]
    command += [f"--show-only=templates/{template}" for template in templates]
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode:
        raise RuntimeError(result.stderr)
    return result.stdout


def objects(text):
    return [document for document in yaml.load_all(text, yaml.CSafeLoader) if document]


def plain(template, values=()):
    text = HELM_ONLY.sub("", render(template, values=values)).replace("triad.operators.triad.", "triad.")
    return HEADER + re.sub(r"\n+", "\n", text)


def example_policy():
    """The policies job-identity and check-jobs of etcd, for the kinds of the example."""
    documents = plain(POLICIES, ["elasticsearch.enabled=false", "prometheus.enabled=false"]).split("---\n")
    prefix = re.compile(r"triad(?=\.(job-identity|check-jobs))")
    text = prefix.sub("postgres-example", "---\n".join(filter(prefix.search, documents)))
    return HEADER + text.replace("data.triad.dev", "example.triad.dev").replace("etcd", "postgres")


if __name__ == "__main__":
    for name, file in PLAIN.items():
        file.write_text(plain(name))
    EXAMPLE_POLICY.write_text(example_policy())
