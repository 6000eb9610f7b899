"""Rewriting images and adding pull secrets."""

import pytest

from common.workload.registry import Registry

MIRROR = "mirror.example:5000/a/b"
OPERATOR = "quay.io/team/triad:1"
REGISTRY = Registry(mirror=MIRROR, pull_secrets=("login",), operator_image=OPERATOR)


def pod(image, **spec):
    return {"spec": {"containers": [{"name": "main", "image": image}], **spec}}


@pytest.mark.parametrize(
    ("image", "expected"),
    [
        ("quay.io/coreos/etcd:v3.6.8", f"{MIRROR}/coreos/etcd:v3.6.8"),
        ("docker.elastic.co/kibana/kibana:8.19.0@sha256:ab", f"{MIRROR}/kibana/kibana:8.19.0@sha256:ab"),
        ("lmenezes/cerebro", f"{MIRROR}/lmenezes/cerebro"),
        ("busybox:1.37", f"{MIRROR}/library/busybox:1.37"),
        ("index.docker.io/busybox", f"{MIRROR}/library/busybox"),
    ],
)
def test_upstream_registries_are_replaced(image, expected):
    assert REGISTRY.image(image) == expected


@pytest.mark.parametrize(
    "image", [OPERATOR, "own.example/etcd", "own:5000/etcd", "localhost/etcd", "quay.io.example/a"]
)
def test_other_images_are_kept(image):
    assert REGISTRY.image(image) == image


def test_rewriting_is_idempotent_with_a_mirror_inside_an_upstream_registry():
    registry = Registry(mirror="quay.io/team", pull_secrets=("login",))
    once = registry.pod_template(pod("quay.io/coreos/etcd"))
    assert registry.pod_template(once) == once == pod("quay.io/team/coreos/etcd", imagePullSecrets=[{"name": "login"}])


def test_pull_secrets_follow_those_of_the_user_without_changing_the_input():
    template = pod("busybox", imagePullSecrets=[{"name": "own"}])
    assert REGISTRY.pod_template(template)["spec"]["imagePullSecrets"] == [{"name": "own"}, {"name": "login"}]
    assert template == pod("busybox", imagePullSecrets=[{"name": "own"}])


def test_without_a_mirror_only_pods_of_the_operator_image_get_pull_secrets():
    registry = Registry(pull_secrets=("login",), operator_image=OPERATOR)
    assert registry.pod_template(pod("quay.io/coreos/etcd")) == pod("quay.io/coreos/etcd")
    assert registry.pod_template(pod(OPERATOR)) == pod(OPERATOR, imagePullSecrets=[{"name": "login"}])


@pytest.mark.parametrize(
    "template",
    [{}, {"spec": 1}, pod(1), pod(""), {"spec": {"containers": [None]}}, pod(OPERATOR, imagePullSecrets="login")],
)
def test_malformed_templates_are_left_to_the_api_server(template):
    assert REGISTRY.pod_template(template) == template


def test_settings_come_from_the_environment():
    given = {"TRIAD_REGISTRY_MIRROR": f"{MIRROR}/", "TRIAD_IMAGE_PULL_SECRETS": "login, login", "TRIAD_IMAGE": OPERATOR}
    assert Registry.from_environment(given) == REGISTRY


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("TRIAD_REGISTRY_MIRROR", "https://mirror.example"),
        ("TRIAD_REGISTRY_MIRROR", "mirror/path"),
        ("TRIAD_REGISTRY_MIRROR", "mirror.example/path:tag"),
        ("TRIAD_IMAGE_PULL_SECRETS", "namespace/login"),
    ],
)
def test_invalid_setting_is_named_with_an_example(variable, value):
    with pytest.raises(ValueError, match=f"{variable} .* such as"):
        Registry.from_environment({variable: value})


@pytest.mark.parametrize("upgraded", ["quay.io/team/triad:2", "quay.io/team/triad@sha256:abc"])
def test_template_with_the_previous_operator_image_is_unchanged_by_an_upgrade(upgraded):
    template = {"spec": {"initContainers": [{"image": "quay.io/team/triad:1"}]}}
    before, after = (
        Registry(mirror="mirror.example.com", pull_secrets=("login",), operator_image=image).pod_template(template)
        for image in ("quay.io/team/triad:1", upgraded)
    )
    assert after == before
