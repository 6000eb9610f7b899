"""Which pod templates make the same revision."""

import pytest

from common.engine.forecast.templates import Templates, is_equivalent, is_stored_as


def pod(**spec):
    return {"spec": spec}


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        (pod(overhead={"memory": "1Gi"}), pod(overhead={"memory": "1024Mi"}), True),
        (pod(), pod(hostNetwork=False), True),
        (pod(), pod(nodeSelector={"node-role.kubernetes.io/infra": ""}), False),
        (pod(nodeSelector={"rack": "1"}), pod(nodeSelector={"rack": "1.0"}), False),
    ],
)
def test_equivalence(one, other, same):
    assert is_equivalent(one, other) == is_equivalent(other, one) == same


def test_stored_template_may_differ_only_as_the_example_does():
    example = (pod(hostname="new"), pod(hostname="new", dnsPolicy="ClusterFirst"))
    stored = pod(hostname="old", dnsPolicy="ClusterFirst")
    assert is_stored_as(pod(hostname="old"), stored, example=example)
    assert not is_stored_as(pod(hostname="other"), stored, example=example)


def template(heap, image="elastic/es:8", **more):
    return {"spec": {"containers": [{"name": "elasticsearch", "image": image, "env": [heap]}], **more}}


def stored(heap, **more):
    """Return a template with a registry mirror and a default of the API server."""
    return template(heap, "mirror.example/elastic/es:8", dnsPolicy="ClusterFirst", **more)


def test_edit_reverts_only_to_a_revision_with_all_its_fields():
    old = stored("1g", nodeSelector={"disk": "ssd"})
    templates = Templates(desired={"w": template("2g")}, live={"w": stored("2g")}, earlier={"w-0": old})
    assert templates.is_reverted_to("w-0", "w", template("1g", nodeSelector={"disk": "ssd"}))
    assert not templates.is_reverted_to("w-0", "w", template("1g"))
    assert not templates.is_reverted_to("w-0", "w", template("3g", nodeSelector={"disk": "ssd"}))
