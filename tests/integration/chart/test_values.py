"""The values that adapt the operators' pods and objects to a cluster's policies."""

import json

import pytest

from common.control.commands.cli import build_parser
from etcd_operator.operator import OPERATOR
from tests.integration.chart.commands import MONITORING, OPERATORS, CommandFailed, by_name, pod_of, render

FROM_SECRET = {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "agent", "key": "token"}}}
VALUES = {
    "commonLabels": {"team": "data", "cost-center": "123"},
    "podLabels": {"team": "platform", "mesh": "true"},
    "deploymentAnnotations": {"argocd.argoproj.io/sync-wave": "-1"},
    "extraEnv": [{"name": "TZ", "value": "UTC"}, FROM_SECRET],
    "logLevel": "debug",
    "logFormat": "text",
    "containerSecurityContext": {"runAsNonRoot": True, "readOnlyRootFilesystem": False},
    "dnsConfig": {"options": [{"name": "ndots", "value": "2"}]},
    "hostAliases": [{"ip": "192.0.2.1", "hostnames": ["etcd.example"]}],
    "revisionHistoryLimit": 0,
    "strategy": {"type": "Recreate"},
    "podDisruptionBudget": {"enabled": True},
}


@pytest.mark.parametrize("major", [3, 4])
def test_values_reach_each_operator_unless_it_has_its_own(major):
    own = {"logLevel": "error", "podLabels": {}, "extraEnv": [], "podDisruptionBudget": {"enabled": False}}
    rendered = render(major=major, **VALUES, etcd=own, monitoring=MONITORING, userRoles={"enabled": True})
    assert {found["metadata"]["labels"]["cost-center"] for found in rendered} == {"123"}
    budgets = by_name(rendered, "PodDisruptionBudget")
    for name, deployment in by_name(rendered, "Deployment").items():
        shared = name != "etcd-operator"
        spec = deployment["spec"]
        pod = pod_of(rendered, name)
        (container,) = pod["containers"]
        options = build_parser(OPERATOR).parse_args(container["args"][1:])
        assert (options.log_level, options.log_format) == ("debug" if shared else "error", "text")
        labels = spec["template"]["metadata"]["labels"]
        assert (labels["team"], labels.get("mesh")) == (("platform", "true") if shared else ("data", None))
        assert labels.items() >= spec["selector"]["matchLabels"].items()
        own_variables = [found for found in container["env"][2:] if found["name"] != "TRIAD_MONITORING_CONFIGMAP"]
        assert own_variables == (VALUES["extraEnv"] if shared else [])
        defaults = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
        assert container["securityContext"] == defaults | VALUES["containerSecurityContext"]
        assert deployment["metadata"]["annotations"] == VALUES["deploymentAnnotations"]
        assert all(pod[key] == VALUES[key] for key in ("dnsConfig", "hostAliases"))
        assert all(spec[key] == VALUES[key] for key in ("revisionHistoryLimit", "strategy"))
        assert budgets.get(name, {}).get("spec", {}).get("selector") == (spec["selector"] if shared else None)


def test_the_api_server_accepts_them(release):
    manifests = "\n".join(map(json.dumps, render(release.namespace, served=(), **VALUES)))
    created = release.kubectl("apply", "--server-side", "--dry-run=server", "-o=name", "-f-", stdin=manifests)
    assert created.count("poddisruptionbudget") == len(OPERATORS)


def test_a_release_without_these_values_renders_as_before():
    """`helm upgrade --reuse-values` does not add new defaults."""
    assert render(**dict.fromkeys((*VALUES, "rbac"))) == render()


def test_rbac_can_be_applied_separately():
    rendered = render(rbac={"create": False}, prometheus={"flags": {"kubelet-service": "a/b"}})
    monitoring = {"ConfigMap", "PodMonitor", "PrometheusRule"}
    assert {found["kind"] for found in rendered} == {"ServiceAccount", "Deployment", *monitoring}


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"logLevel": "verbose"}, "logLevel"),
        ({"podLabels": {"app.kubernetes.io/name": "mine"}}, "podLabels contains app.kubernetes.io/name"),
        ({"commonLabels": {"helm.sh/chart": "mine"}}, "commonLabels contains helm.sh/chart"),
        ({"etcd": {"extraEnv": [{"name": "TRIAD_IMAGE", "value": "a"}]}}, "etcd.extraEnv contains TRIAD_IMAGE"),
        ({"extraEnv": [{"name": "PORT", "value": 1}]}, "extraEnv"),
    ],
)
def test_invalid_value_is_rejected_by_name(values, message):
    with pytest.raises(CommandFailed, match=message):
        render(**values)
