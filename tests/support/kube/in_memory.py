"""The in-memory API server without controllers, for unit tests, and a real Client on it that needs no socket."""

from common.kube.client import Client
from common.kube.resource import NAMESPACE
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.documents import copied, name_of, namespace_of
from common.testing.kubernetes.transport import ACCESS, connect
from common.text import epoch

NOW = epoch("2026-01-01T00:00:00Z")


def new_api(*namespaces):
    api = Api(lambda: NOW)
    for name in namespaces:
        api.create({"metadata": {"name": name}}, NAMESPACE)
    return api


def api_with(*stored):
    """Return an API server with these pairs of a resource and a manifest, and with their namespaces."""
    api = new_api(*{namespace_of(manifest) for _, manifest in stored} - {""})
    for resource, manifest in stored:
        put(api, resource, manifest)
    return api


def client_of(api):
    return connect(Client(ACCESS), api, "operator")


def put(api, resource, manifest):
    """Create or replace an object, write the status that the manifest has, and return a copy of the result."""
    manifest = copied(manifest)
    name = name_of(manifest)
    namespace = namespace_of(manifest)
    if api.get(resource, name, namespace) is None:
        api.create(manifest, resource)
    else:
        api.replace(resource, manifest)
    if "status" in manifest:
        api.set_status(resource, name, manifest["status"], namespace)
    return copied(api.require(resource, name, namespace))
