"""The scale subresources of all three operators."""

import importlib

import pytest

from common.resources.crd import build_crds
from tests.upgrade.baseline import OPERATORS


@pytest.mark.parametrize("package", OPERATORS)
def test_a_scaled_field_has_a_default(package):
    """Otherwise the scale subresource answers an autoscaler with an error."""
    for crd in build_crds(importlib.import_module(f"{package}.operator").OPERATOR.kinds):
        for version in crd["spec"]["versions"]:
            if scale := version["subresources"].get("scale"):
                fields = version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]
                assert "default" in fields[scale["specReplicasPath"].removeprefix(".spec.")], crd["metadata"]["name"]
