"""The roles and policies in the chart and in the plain manifests."""

import subprocess

import pytest

from deploy.local.tools import tool
from tests.integration.tenancy.chart import (
    EXAMPLE_POLICY,
    PLAIN,
    POLICIES,
    ROLES,
    example_policy,
    objects,
    plain,
    render,
)


def by_name(text):
    return {(manifest["kind"], manifest["metadata"]["name"]): manifest for manifest in objects(text)}


@pytest.mark.parametrize("template", PLAIN)
def test_kustomization_matches_the_chart(template):
    built = subprocess.check_output([tool("kubectl"), "kustomize", PLAIN[template].parent], text=True)
    assert by_name(built) == by_name(plain(template)), "Run `python -m tests.integration.tenancy.chart`"


def test_policy_of_the_example_matches_the_chart():
    assert EXAMPLE_POLICY.read_text() == example_policy(), "Run `python -m tests.integration.tenancy.chart`"


def test_roles_are_refused_without_the_policy_api():
    with pytest.raises(RuntimeError, match=r"Set userRoles\.enabled=false"):
        render(kubernetes="1.29.9")
    without = render(kubernetes="1.29.9", values=["userRoles.enabled=false"])
    assert "aggregate-to" not in without
    assert "ValidatingAdmissionPolicy" not in without
    assert "aggregate-to" in render(kubernetes="v1.30.0-eks-1234")


def test_names_of_two_releases_do_not_collide():
    first = by_name(render(ROLES, POLICIES, namespace="a-b", release="c"))
    second = by_name(render(ROLES, POLICIES, namespace="a", release="b-c"))
    assert first
    assert first.keys().isdisjoint(second)


@pytest.mark.parametrize("disabled", ["etcd", "elasticsearch", "prometheus"])
def test_disabled_operator_has_neither_roles_nor_policies(disabled):
    for template in (ROLES, POLICIES):
        text = render(template, values=[f"{disabled}.enabled=false"])
        assert [name for name in ("etcd", "elasticsearch", "prometheus") if name not in text] == [disabled]
