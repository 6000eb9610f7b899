"""The scale subresources of the three operators and of a ReplicatedApplication."""

import pytest

from common.resources.crd import object_schema
from tests.upgrade.baseline import OPERATORS, load_operator


@pytest.mark.parametrize("package", OPERATORS)
def test_a_scaled_field_has_a_default_unless_that_would_hide_the_one_of_a_class(package):
    """Without one, the scale subresource answers an autoscaler with an error until the field is set."""
    for kind in (kind for kind in load_operator(package).kinds if kind.scale):
        field = kind.scale.spec_path.removeprefix(".spec.")
        is_left_to_class = kind.classes is not None and field in kind.classes.unstored_defaults
        assert ("default" in object_schema(kind)["properties"]["spec"]["properties"][field]) != is_left_to_class, (
            kind.key
        )
