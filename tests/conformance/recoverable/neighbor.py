"""A cluster in namespace `production`. Pods run only in `default`, so it has lived there before it gets that place."""

import json

from common.keys import class_keys, user_keys
from common.kube.resource import NAMESPACE, SECRET
from common.testing.kubernetes.documents import condition_of, merged
from common.workload.manifests import encode_data
from tests.conformance.recoverable.life import OPERATOR_NAMESPACE

NAME = "orders"
REFERENCE = f"production/{NAME}"
READ_ONLY_TOKEN = "sr=c&sp=rl&sig=reader"


class Production:
    """`values` are those in its newest backup."""

    def __init__(self, life):
        self.life = life
        self.api = life.api
        self.resource = life.adapter.user.resource
        life.git.name = NAME
        life.sync()
        life.expect("Production has no data", lambda: life.written)
        life.is_writing = False
        life.expect("Production gets no backup", lambda: (life.recovery_point() or 0) >= max(life.written))
        self.values = set(life.written)
        earlier_uid = life.adapter.user.cluster["metadata"]["uid"]
        manifests = [one for one in life.git.manifests() if one["kind"] == self.resource.kind]
        life.delete_cluster()
        life.git.name = ""
        life.sync()
        life.foreign.clear()

        labels = {"tier": life.git.tier}
        self.api.create({"metadata": {"name": "production", "labels": labels}}, NAMESPACE)
        self.offer("tokens.production", "sr=c&sp=racwdl&sig=writer")
        self.offer("tokens.production.read-only", READ_ONLY_TOKEN)
        self._manifest = merged(manifests[0], {"metadata": {"namespace": "production"}})
        self._relocate(earlier_uid, self.api.apply(self._manifest, "git")["metadata"]["uid"])
        life.wait(20)

    def _relocate(self, earlier_uid, uid):
        buckets = self.life.kubernetes.buckets.objects
        for bucket, objects in list(buckets.items()):
            for key in [key for key in objects if f"/{NAME}/" in key]:
                body = objects.pop(key).replace(b"default", b"production").replace(earlier_uid.encode(), uid.encode())
                moved = key.replace("default", "production").replace(earlier_uid, uid)
                buckets[bucket.replace("default", "production")][moved] = body

    def offer(self, name, token):
        metadata = {"name": name, "namespace": OPERATOR_NAMESPACE, "labels": {class_keys.CLASS_SECRET: "namespace"}}
        self.api.apply({"metadata": metadata, "data": encode_data({"sas-token": token})}, "platform", SECRET)

    def share_with(self, namespaces):
        annotations = {user_keys.SHARE_BACKUPS_WITH: namespaces}
        self.api.apply(merged(self._manifest, {"metadata": {"annotations": annotations}}), "git")
        self.life.wait(20)

    def delete(self):
        self.api.delete(self.resource, NAME, namespace="production")

    @property
    def stored(self):
        """Its backups, and the records beside them."""
        buckets = self.life.kubernetes.buckets.objects
        return {key: body for objects in buckets.values() for key, body in objects.items() if "production/" in key}

    @property
    def access_message(self):
        return condition_of(self.api.get(self.resource, NAME, "production"), "BackupAccessGranted")["message"]

    def tokens_in_default(self):
        """Return which of its tokens the other namespace holds."""
        held = json.dumps([secret.get("data") for secret in self.api.all(SECRET)])
        tokens = {"reader": READ_ONLY_TOKEN, "writer": "sr=c&sp=racwdl&sig=writer"}
        return [name for name, token in tokens.items() if encode_data({"token": token})["token"] in held]
