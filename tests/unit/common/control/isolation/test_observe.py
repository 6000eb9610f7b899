"""`triad plan` tries a NetworkPolicy with its user's rights, which say nothing about the operator's."""

import pytest

from common.control.isolation.observe import why_denied
from common.kube.errors import Forbidden
from common.kube.lookup import Lookup


class Denying:
    def __init__(self, message):
        self.message = message

    async def apply(self, manifest, field_manager, *, dry_run):
        raise Forbidden(403, "Forbidden", self.message)


@pytest.mark.parametrize(
    ("cause", "applies_to_operator"),
    [
        ('User "dev" cannot patch resource "networkpolicies" in API group "networking.k8s.io"', False),
        ("cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on", False),
        ("exceeded quota: objects, requested: count/networkpolicies.networking.k8s.io=1", True),
    ],
)
async def test_a_preview_reports_only_a_denial_that_the_operator_would_get_too(cause, applies_to_operator):
    message = f'networkpolicies.networking.k8s.io "drill" is forbidden: {cause}'
    policy = {"metadata": {"namespace": "shop", "name": "drill"}}
    assert await why_denied(Lookup(Denying(message)), policy, "operator", is_preview=False) == message
    previewed = await why_denied(Lookup(Denying(message)), policy, "operator", is_preview=True)
    assert previewed == (message if applies_to_operator else "")
