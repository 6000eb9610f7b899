"""What depends on the source's image or volumes blocks."""

import pytest

from tests.support.es.migration import add_eck_init_container, add_settings, migrate, node_container, pod
from tests.support.es.sources import HOME, secret


def script(text):
    return lambda source: add_eck_init_container(source, "own", text)


def mount(path):
    def edit(source):
        pod(source)["volumes"].append({"name": "own", "configMap": {"name": "own"}})
        node_container(source)["volumeMounts"].append({"name": "own", "mountPath": path})

    return edit


def variables_from_secret(source):
    source.objects.append(secret("own", {}, {"ELASTICSEARCH_KEYS": "a=b"}))
    node_container(source)["envFrom"] = [{"secretRef": {"name": "own"}}]


@pytest.mark.parametrize(
    ("kind", "edit", "expected"),
    [
        ("eck", script("bin/elasticsearch-keystore add a"), "uses the keystore"),
        ("eck", script("echo a >> config/elasticsearch.yml"), "uses elasticsearch.yml"),
        ("eck", script("cp /mnt/tool bin/"), "changes bin/"),
        ("eck", script("cat config/http-certs/ca.crt"), "http-certs, which the new pods lack"),
        ("elastic", lambda source: add_settings(source, {"a.b": "certs/ca.crt"}), "certs, which the new pods lack"),
        ("elastic", lambda source: add_settings(source, {"a.b": "${ELASTIC_PASSWORD}"}), "uses ELASTIC_PASSWORD"),
        ("elastic", mount(f"{HOME}/config/roles.yml"), "would hide files"),
        ("bitnami", mount("/docker-entrypoint-initdb.d/own"), "Only Bitnami's image"),
        ("bitnami", lambda source: add_settings(source, {"path.repo": "/bitnami/elasticsearch/data/a"}), "path.repo"),
        ("bitnami", variables_from_secret, "ELASTICSEARCH_KEYS in envFrom own"),
    ],
)
def test_a_dependency_on_the_source_blocks(kind, edit, expected):
    (blocker,) = migrate(kind, edit)[1].blockers
    assert expected in blocker


def test_the_placeholder_for_the_data_volume_of_eck_is_dropped():
    def edit(source):
        add_eck_init_container(source, "own", "true")
        claim = {"claimName": "claim-name-placeholder"}
        pod(source)["volumes"].append({"name": "elasticsearch-data", "persistentVolumeClaim": claim})
        pod(source)["volumes"].append({"name": "scratch", "emptyDir": {}})

    _, migration = migrate("eck", edit)
    assert "persistentVolumeClaim" not in str(migration)
    assert "scratch" in str(migration.manifest)


def test_an_init_container_of_eck_gets_the_operators_directories():
    _, migration = migrate("eck", script("echo a > config/words.txt"))
    (container,) = migration.manifest["spec"]["nodeSets"][0]["podTemplate"]["spec"]["initContainers"]
    mounts = {found["name"]: found["mountPath"] for found in container["volumeMounts"]}
    assert mounts.items() >= {"settings": f"{HOME}/config", "plugins": f"{HOME}/plugins"}.items()
    assert migration.blockers == []
