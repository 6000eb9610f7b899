import pytest


@pytest.fixture
def app_namespace(cluster, namespace, leaving):
    """The namespace of an application, apart from that of its database."""
    name = f"{namespace}-app"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield name
    cluster.delete("v1", "Namespace", None, name)
    leaving.append(name)
