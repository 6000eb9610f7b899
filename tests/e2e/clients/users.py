"""A user resource and its Secret, as an application team sees them."""

import base64

from deploy.install.waiting import State, eventually

READY_SECONDS = 90


class User:
    """Applies the manifest of an EtcdUser or ElasticsearchUser in a namespace, with overrides for its spec."""

    def __init__(self, cluster, namespace, manifest, **spec):
        self.cluster = cluster
        self.namespace = namespace
        self.name = manifest["metadata"]["name"]
        self._identity = (manifest["apiVersion"], manifest["kind"], namespace, self.name)
        metadata = manifest["metadata"] | {"namespace": namespace}
        cluster.apply(manifest | {"metadata": metadata, "spec": manifest["spec"] | spec}, namespace)

    def read(self):
        return self.cluster.get(*self._identity)

    def edit(self, **spec):
        self.cluster.patch(*self._identity, {"spec": spec})

    def rotate(self, request="once"):
        self.cluster.patch(*self._identity, {"metadata": {"annotations": {"triad.dev/rotate-credentials": request}}})

    def delete(self):
        self.cluster.delete(*self._identity)

    def wait(self, type_="Ready", status="True", seconds=READY_SECONDS):
        """Wait for a condition of the current generation, and return it."""
        conditions = {}

        def reported():
            found = self.read()
            conditions.update({c["type"]: c for c in found.get("status", {}).get("conditions", [])})
            condition = conditions.get(type_, {})
            current = condition.get("observedGeneration") == found["metadata"]["generation"]
            return State(current and condition["status"] == status, str(conditions))

        eventually(reported, seconds, f"{type_}={status} of user {self.name}")
        return conditions[type_]

    def binding(self):
        """Return the decoded values of the Secret that the status names."""
        secret = self.cluster.get("v1", "Secret", self.namespace, self.read()["status"]["binding"]["name"])
        return {key: base64.b64decode(value).decode() for key, value in secret["data"].items()}

    def mount(self, folder):
        """Write the Secret to a folder once. Unlike a volume, the files are never updated."""
        folder.mkdir(parents=True, exist_ok=True)
        for key, value in self.binding().items():
            (folder / key).write_text(value)
        return folder
