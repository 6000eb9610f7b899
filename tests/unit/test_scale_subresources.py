"""The scale subresources of the three operators and of a ReplicatedApplication."""

import pytest

from common.resources.crd import build_crds
from tests.upgrade.baseline import OPERATORS, load_operator


@pytest.mark.parametrize("package", OPERATORS)
def test_a_scaled_field_has_a_default(package):
    """Otherwise the scale subresource answers an autoscaler with an error."""
    for crd in build_crds(load_operator(package).kinds):
        for version in crd["spec"]["versions"]:
            if scale := version["subresources"].get("scale"):
                fields = version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]
                assert "default" in fields[scale["specReplicasPath"].removeprefix(".spec.")], crd["metadata"]["name"]
