"""Waits for the CRD of an operator that is starting."""

from kubernetes.client import ApiException

from deploy.install.waiting import State, eventually


def await_crd(cluster, name):
    plural, _, group = name.partition(".")

    def served():
        try:
            return State(f'"{plural}"'.encode() in cluster.request("GET", f"/apis/{group}/v1"), "it is not listed")
        except ApiException as error:
            return State(False, error.reason)

    eventually(served, 120, f"the CRD {name}")
