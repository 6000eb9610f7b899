"""Alertmanagers against a real API server without nodes: valid configuration is applied, invalid is skipped."""

from __future__ import annotations

import base64
import gzip
import time
from collections.abc import Callable
from typing import Any

import pytest
from kubernetes import client as official

from tests.integration.prom.conftest import GROUP, Process, Space, found
from tests.support.waiting import eventually

Start = Callable[..., Process]
HOOK = {"url": "http://hook.example.com/", "httpConfig": {"basicAuth": {"username": {"name": "s", "key": "u"}}}}
TEAM = {"route": {"receiver": "us"}, "receivers": [{"name": "us", "webhookConfigs": [HOOK]}]}


class Alerting:
    """An Alertmanager named `a` and the AlertmanagerConfigs of its namespace."""

    def __init__(self, space: Space, api: Any) -> None:
        self.space = space
        self._custom = official.CustomObjectsApi(api)

    def create(self, **spec: Any) -> None:
        """Create the Alertmanager, selecting all AlertmanagerConfigs of its namespace."""
        self._create("v1", "Alertmanager", "a", {"replicas": 0, "alertmanagerConfigSelector": {}, **spec})

    def team(self, name: str, spec: Any, version: str = "v1alpha1") -> Any:
        """Create an AlertmanagerConfig and return the API server's response."""
        return self._create(version, "AlertmanagerConfig", name, spec)

    def read_team(self, name: str) -> Any:
        """Return an AlertmanagerConfig."""
        return self._custom.get_namespaced_custom_object(
            GROUP, "v1alpha1", self.space.name, "alertmanagerconfigs", name
        )

    def _create(self, version: str, kind: str, name: str, spec: Any) -> Any:
        body = {"apiVersion": f"{GROUP}/{version}", "kind": kind, "metadata": {"name": name}, "spec": spec}
        plural = f"{kind.lower()}s"
        return self._custom.create_namespaced_custom_object(GROUP, version, self.space.name, plural, body)

    def configuration(self) -> str:
        """Return the configuration as the members would read it, or an empty string."""
        secret = found(lambda: self.space.core.read_namespaced_secret("alertmanager-a-generated", self.space.name))
        return gzip.decompress(base64.b64decode(secret.data["alertmanager.yaml.gz"])).decode() if secret else ""

    def condition(self, type_: str) -> dict[str, Any]:
        """Return a condition of the Alertmanager."""
        live = self._custom.get_namespaced_custom_object(GROUP, "v1", self.space.name, "alertmanagers", "a")
        return next((c for c in live.get("status", {}).get("conditions", []) if c["type"] == type_), {})


@pytest.fixture
def alerting(space: Space, api: Any, start: Start) -> Alerting:
    start(space)
    return Alerting(space, api)


def test_configs_of_both_api_versions_are_merged_with_their_credentials(alerting: Alerting) -> None:
    alerting.create()
    eventually(lambda: "null" in alerting.configuration())
    kept = alerting.team("one", TEAM)
    assert kept["spec"] == TEAM, "nothing is pruned"
    alerting.team("two", {**TEAM, "timeIntervals": [{"name": "n", "timeIntervals": [{"years": ["2026"]}]}]}, "v1beta1")
    eventually(lambda: alerting.condition("ConfigurationComplete").get("reason") == "ReferenceMissing")
    space = alerting.space
    space.core.create_namespaced_secret(space.name, {"metadata": {"name": "s"}, "stringData": {"u": "me"}})
    eventually(lambda: alerting.configuration().count("username: me") == 2, alerting.configuration)
    assert f"name: {space.name}/two/n" in alerting.configuration()


def test_route_without_effect_is_reported_on_its_own_resource(alerting: Alerting) -> None:
    alerting.create()
    route = {"receiver": "us", "matchers": [{"name": "namespace", "value": "elsewhere"}]}
    alerting.team("lost", {"route": route, "receivers": [{"name": "us"}]})
    (event,) = eventually(lambda: alerting.space.events("lost"))
    assert event.startswith("Warning RouteNeverMatches: ")
    (binding,) = alerting.read_team("lost")["status"]["bindings"]
    assert (binding["resource"], binding["conditions"][0]["reason"]) == ("alertmanagers", "RouteNeverMatches")


def test_base_configuration_is_updated_unless_it_is_invalid(alerting: Alerting) -> None:
    space = alerting.space

    def say(receiver: str, desired: str) -> dict[str, Any]:
        return {
            "stringData": {"alertmanager.yaml": f"route: {{receiver: {desired}}}\nreceivers: [{{name: {receiver}}}]\n"}
        }

    space.core.create_namespaced_secret(space.name, {"metadata": {"name": "alertmanager-a"}, **say("x", "x")})
    alerting.create()
    eventually(lambda: "receiver: x" in alerting.configuration())
    space.core.patch_namespaced_secret("alertmanager-a", space.name, say("y", "z"))
    eventually(lambda: alerting.condition("Accepted").get("reason") == "InvalidRoute")
    assert "receiver: x" in alerting.configuration()
    space.core.patch_namespaced_secret("alertmanager-a", space.name, say("y", "y"))
    eventually(lambda: "receiver: y" in alerting.configuration())
    eventually(lambda: alerting.condition("Accepted")["status"] == "True")


def test_second_reconcile_writes_nothing(alerting: Alerting, start: Start) -> None:
    storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
    alerting.create(storage=storage, limits={"maxSilences": 5})
    alerting.team("one", {**TEAM, "receivers": [{"name": "us"}]})
    eventually(lambda: "one/us" in alerting.configuration())
    eventually(lambda: alerting.condition("Available").get("status") == "True")
    time.sleep(3)
    second = start(alerting.space)
    time.sleep(5)
    assert second.writes() == 0
