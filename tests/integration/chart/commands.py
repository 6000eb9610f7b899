"""Runs the real helm and kubectl."""

import json
import subprocess
from pathlib import Path

import yaml

from deploy.local.tools import tool

ROOT = Path(__file__).parents[3]
DEPLOY = ROOT / "deploy"
CHART = DEPLOY / "helm" / "triad"
OPERATORS = {"etcd": "etcd-operator", "elasticsearch": "es-operator", "prometheus": "prom-operator"}
REPOSITORY = "ghcr.io/triad-dev/triad"
MONITORING = {"podMonitors": {"enabled": True}, "alerts": {"enabled": True}}
NO_MONITORING = {"podMonitors": {"enabled": False}, "alerts": {"enabled": False}}


class CommandFailed(Exception):
    """Carries the command's error output."""


def run(*command, stdin=""):
    done = subprocess.run(command, input=stdin, capture_output=True, text=True, cwd=ROOT)
    if done.returncode:
        raise CommandFailed(done.stderr or done.stdout)
    return done.stdout


def helm(*arguments, major=4, **values):
    program = tool("helm" if major == 4 else "helm3")
    values = {"image": {"repository": REPOSITORY}, "userRoles": {"enabled": False}, **values}
    return run(program, *arguments, "--values=-", stdin=json.dumps(values))


def render(namespace="default", chart=CHART, served=("PodMonitor", "PrometheusRule"), **values):
    versions = (f"--api-versions=monitoring.coreos.com/v1/{kind}" for kind in served)
    return parse(helm("template", "triad", chart, f"--namespace={namespace}", *versions, **values))


def parse(text):
    return [document for document in yaml.load_all(text, yaml.CSafeLoader) if document]


def by_name(objects, kind):
    return {found["metadata"]["name"]: found for found in objects if found["kind"] == kind}


def pod_of(objects, operator="etcd-operator"):
    return by_name(objects, "Deployment")[operator]["spec"]["template"]["spec"]


def environment_of(pod):
    return {variable["name"]: variable["value"] for variable in pod["containers"][0]["env"] if "value" in variable}
