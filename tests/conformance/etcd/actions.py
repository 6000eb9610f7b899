"""The actions that only etcd has."""

from common.control.admission import OperationType as Type
from common.kube.resource import NODE, POD, PVC, SECRET
from common.testing.conformance.user import UserAction
from common.testing.kubernetes.documents import at, condition_of, is_terminating, name_of
from etcd_operator.api import v1_restore
from etcd_operator.restore.objects import RESTORE_PART_LABEL
from tests.conformance.etcd.jobs import BUCKET, EARLIER_KEY, EARLIER_VALUES
from tests.conformance.etcd.members import SOURCES

FRAGMENTED_BYTES = 512 << 20
PLAINTEXT = {"tls": {"mode": "Disabled", "plaintextClients": None}}


class OwnActions:
    def __init__(self, adapter):
        self._adapter = adapter
        self._api = adapter.api
        self._members = adapter.etcd
        self._fragmented = []
        self.destroyed = set()
        """The pods whose volumes the user has destroyed."""

    def by_name(self):
        return {
            "restore": UserAction(self.restore, (Type.RESTORE,), under_way=self._is_restoring),
            "restore-keys": UserAction(self._restore_keys, (Type.KEY_RESTORE,), under_way=self._is_restoring_keys),
            "defragment": UserAction(
                self._fragment, (Type.MAINTENANCE,), under_way=self._is_defragmenting, unmet=self._still_fragmented
            ),
            "rebalance": UserAction(self._add_nodes, (Type.REBALANCE,), unmet=self._still_crowded),
            "enable-tls": UserAction(
                self._enable_tls, (Type.TLS_SWITCH,), prepare=self._start_over_without_tls, unmet=self._still_plaintext
            ),
            "import": UserAction(
                self._import, (Type.IMPORT,), creates=True, under_way=self._has_pods, lift=self._cut_over
            ),
            "standby": UserAction(self._follow, (Type.STANDBY,), creates=True, lift=self._promote),
            "promote": UserAction(self._follow_and_promote, (Type.STANDBY,), (Type.RESTORE,), creates=True),
            "lose-member": UserAction(lambda user: self._destroy(user, majority=False), (Type.REPAIR,)),
            "lose-quorum": UserAction(
                lambda user: self._destroy(user, majority=True), (Type.RESTORE,), under_way=self._is_restoring
            ),
        }

    def _has_pods(self, user):
        return self._adapter.members()

    def _is_restoring(self, user):
        return self._adapter.running_restores()

    def restore(self, user):
        user.run(v1_restore.KIND.resource, {"clusterName": user.name, "source": {"key": EARLIER_KEY}})

    def _restore_keys(self, user):
        keys = {"clusterName": user.name, "allKeys": True}
        user.run(v1_restore.KIND.resource, {"keys": keys, "source": {"key": EARLIER_KEY}})

    def _is_restoring_keys(self, user):
        return any(pod.labels.get(RESTORE_PART_LABEL) == "keys" for pod in user.kubernetes.pods.values())

    def _fragment(self, user):
        """Only once, because a member is defragmented at most once an hour."""
        if not self._fragmented:
            self._fragmented = [pod.volume.data for pod in self._adapter.members() if pod.volume.data]
            for data in self._fragmented:
                data.size = FRAGMENTED_BYTES

    def _is_defragmenting(self, user):
        return any(data.size < FRAGMENTED_BYTES for data in self._fragmented)

    def _still_fragmented(self, user):
        return next((f"{p.pod} is fragmented" for p in self._members.ensemble if p.data.size == FRAGMENTED_BYTES), "")

    def _add_nodes(self, user):
        for node in self._api.all(NODE):
            self._api.patch(NODE, name_of(node), {"spec": {"unschedulable": None}})
        user.edit({"spec": {"rebalancing": "Move"}})

    def _still_crowded(self, user):
        nodes = [pod.manifest["spec"]["nodeName"] for pod in self._adapter.members()]
        return "two of three members share a node" if len(nodes) == 3 > len(set(nodes)) else ""

    def _start_over_without_tls(self, user):
        self._api.delete(user.resource, user.name)
        user.session.expect(lambda: "pods are left" if user.kubernetes.pods else "")
        for kind in (PVC, SECRET):
            for found in self._api.all(kind):
                self._api.delete(kind, name_of(found))
        user.session.wait(4)
        self._adapter.acknowledged.clear()
        user.edit({"spec": PLAINTEXT})
        user.submit()
        user.session.settle()

    def _enable_tls(self, user):
        user.edit({"spec": {"tls": {"mode": "Own", "plaintextClients": "Deny"}}})

    def _still_plaintext(self, user):
        if user.manifest["spec"]["tls"]["mode"] != "Own":
            return ""  # an import has replaced the setting
        for process in self._members.ensemble:
            ports = self._members.ports[process.pod]
            if "http" in {*ports.client.schemes, *ports.peer.schemes, *self._members.schemes.get(process.member, ())}:
                return f"{process.pod} uses plaintext"
        return ""

    def _import(self, user):
        """Like `standby`, this is a way to create the cluster, and does nothing once it exists."""
        if user.cluster is None:
            self._members.start_source(user.get("version"))
            endpoints = [f"http://{name}.src.default.svc:2379" for name in SOURCES]
            user.edit({"spec": {**PLAINTEXT, "importFrom": {"endpoints": endpoints}}})
            user.submit()

    def _cut_over(self, user):
        if at(user.manifest, "spec", "importFrom"):
            user.edit({"spec": {"importFrom": {"cutover": True}}})

    def _follow(self, user):
        if user.cluster is None:
            self._adapter.acknowledged.update(EARLIER_VALUES)
            user.edit({"spec": {"standby": {"destination": {"bucket": BUCKET, "prefix": "earlier"}}}})
            user.submit()

    def _promote(self, user):
        if at(user.manifest, "spec", "standby"):
            user.edit({"spec": {"standby": {"promote": True}}})

    def _follow_and_promote(self, user):
        """A paused standby has not been created yet, and so cannot be promoted."""
        if user.cluster is None and user.get("paused"):
            user.set("paused", None)
            self._follow(user)
            user.session.wait(10)
            user.set("paused", True)
        self._follow(user)
        user.session.wait(300, lambda: condition_of(user.cluster, "Ready").get("status") == "True")
        self._promote(user)

    def _destroy(self, user, *, majority):
        """Destroy volumes once, and only so that a current copy of the data is left."""
        pods = [pod for pod in self._adapter.members() if pod.ready and self._members.serves(pod.name)]
        intact = [pod for pod in pods if not any(map(is_terminating, self._adapter.pvcs_of(pod)))]
        if self.destroyed or len(intact) < 2:
            return
        survivors = intact[:1] if majority else intact[:-1]
        for pod in self._adapter.members() if majority else intact:
            if pod not in survivors:
                self.destroyed.add(pod.name)
                self._api.delete(PVC, name_of(self._adapter.pvcs_of(pod)[0]))
                self._api.delete(POD, pod.name)
