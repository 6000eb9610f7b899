"""The advice fits the API server's complaint about a pod."""

import pytest

from common.control.errors.remedies import remedy_for


@pytest.mark.parametrize(
    ("message", "advice"),
    [
        ('spec.containers[0].volumeMounts[2].name: Not found: "extra"', "Add a volume with this name"),
        ('spec.tolerations[0].effect: Unsupported value: "NoSchedul"', "Correct the field of the spec"),
        ('spec.containers[1].ports[1].name: Duplicate value: "web"', "Correct the field of the spec"),
        ('pods "db-0" is forbidden: no PriorityClass with name high was found', "Create the PriorityClass"),
        ('pods "db-0" is forbidden: pod rejected: RuntimeClass "gvisor" not found', "Create the RuntimeClass"),
    ],
)
def test_mistake_in_a_pod_template_is_not_blamed_on_a_policy(message, advice):
    assert remedy_for(message).startswith(advice)
