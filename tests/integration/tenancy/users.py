"""Requests to the API server as an impersonated user."""

import json
from dataclasses import dataclass
from typing import NamedTuple

from kubernetes.client import ApiClient

from tests.integration.tenancy.kinds import KINDS, SPECS

RBAC = "rbac.authorization.k8s.io"


class Response(NamedTuple):
    status: int
    message: str
    warning: str
    path: str


@dataclass
class User:
    api: ApiClient
    name: str
    namespace: str

    def request(self, method, path, body=None):
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Impersonate-User": self.name, "Content-Type": content_type}
        _, url, headers, _, _ = self.api.param_serialize(
            method, path, header_params=headers, auth_settings=["BearerToken"]
        )
        response = self.api.rest_client.request(method, url, headers=headers, body=body)
        answer = json.loads(response.read())
        if response.status == 201:
            path += "/" + answer["metadata"]["name"]
        return Response(response.status, answer.get("message", ""), response.response.headers.get("Warning", ""), path)

    def create(self, kind, spec=None, resource=None):
        resource = resource or KINDS[kind].resource
        manifest = {
            "apiVersion": resource.api_version,
            "kind": resource.kind,
            "metadata": {"generateName": "example-"},
            "spec": SPECS[kind] | (spec or {}),
        }
        return self.request("POST", resource.path(self.namespace), manifest)

    def patch(self, path, **changes):
        return self.request("PATCH", path, changes)


def rbac(kind, name, **fields):
    return {"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": {"name": name}, **fields}


def binding(user, role, kind="RoleBinding"):
    reference = {"apiGroup": RBAC, "kind": "ClusterRole", "name": role}
    return rbac(kind, f"{user}.{role}", roleRef=reference, subjects=[{"kind": "User", "name": user}])
