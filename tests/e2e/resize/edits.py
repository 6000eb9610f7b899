"""Edits a cluster as a user would: `triad plan`, and then the edit."""

import json

from deploy.install.waiting import State, eventually
from tests.support.cli import Triad

OBSERVED_WITHIN_SECONDS = 180


def planned_edit(application, **spec):
    """Apply an edit, and return what `triad plan` predicted for it."""
    live = application.read()
    manifest = {
        "apiVersion": live["apiVersion"],
        "kind": live["kind"],
        "metadata": {"name": application.name, "namespace": application.namespace},
        "spec": {**live["spec"], **spec},
    }
    triad = Triad(application.cluster.kubeconfig)
    (plan,) = triad.json("plan", "-f", "-", stdin=json.dumps(manifest), code=None)["resources"]
    print(triad("plan", "-f", "-", stdin=json.dumps(manifest), code=None).stdout)
    application.edit(**spec)
    return plan


def restarted_pods(plan):
    return {restart["pod"] for restart in plan["restarts"]}


def await_memory_refusal(application):
    def refused():
        ready = application.condition("Ready")
        return State((ready["status"], ready["reason"]) == ("False", "MemoryInUse"), str(ready))

    eventually(refused, OBSERVED_WITHIN_SECONDS, "the refusal")
    print(application.condition("Ready")["message"])


def await_deferred_restart(application):
    """Wait until a restart waits for the maintenance window, and return the status as text."""

    def waits():
        operations = application.read()["status"].get("operations", [])
        found = [(operation["type"], operation.get("waitsFor")) for operation in operations]
        return State(found == [("Restart", "ClosedWindow")], str(operations))

    eventually(waits, OBSERVED_WITHIN_SECONDS, "a restart that waits for the window")
    return json.dumps(application.read()["status"])
