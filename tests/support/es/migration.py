"""Runs `triad migrate` on the stand-in of a source, with a fake of the API server's reads."""

import base64
import copy

import yaml

from es_operator.cli.migrate import find
from es_operator.settings.observation import flatten_settings
from tests.support.es.sources import SOURCES


class Reads:
    def __init__(self, objects):
        self.objects = objects

    def list_(self, resource, namespace, labels=""):
        selector = dict(term.split("=") for term in labels.split(",") if term)
        of_kind = (found for found in self.objects if found["kind"] == resource.kind)
        return [found for found in of_kind if selector.items() <= found["metadata"].get("labels", {}).items()]

    def get(self, resource, namespace, name):
        return next((found for found in self.list_(resource, namespace) if found["metadata"]["name"] == name), None)


def migrate(kind, edit=lambda source: None):
    """Return the source after `edit` has changed it, and its migration."""
    source = SOURCES[kind]("ns")
    edit(source)
    return source, find(Reads(source.objects), "ns", source.name)


def node_container(source):
    return source.of_kind("StatefulSet")[0]["spec"]["template"]["spec"]["containers"][0]


def pod(source):
    return source.of_kind("StatefulSet")[0]["spec"]["template"]["spec"]


def add_settings(source, settings):
    """Add to the elasticsearch.yml that the nodes read."""
    if source.of_kind("Elasticsearch"):
        data = source.get("Secret", "search-es-default-es-config")["data"]
        merged = flatten_settings(yaml.safe_load(base64.b64decode(data["elasticsearch.yml"]))) | settings
        data["elasticsearch.yml"] = base64.b64encode(yaml.safe_dump(merged).encode()).decode()
    else:
        data = source.of_kind("ConfigMap")[0]["data"]
        data[next(iter(data))] += yaml.safe_dump(settings)


def add_eck_init_container(source, name, script):
    """ECK gives it the image, variables and mounts of the node, and a read-only root."""
    node = node_container(source)
    inherited = copy.deepcopy({field: node[field] for field in ("image", "env", "volumeMounts", "securityContext")})
    container = {"name": name, "command": ["sh", "-c", script], **inherited}
    pod(source)["initContainers"].append(container)
