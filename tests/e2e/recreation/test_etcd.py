"""An etcd cluster with TLS and a generated root password survives the re-creation of its resource."""

import time

import grpc
from aetcd import rpc

from common.features.certificates.generate import issue_certificate
from common.features.certificates.spec import KeyPair, Subject
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd
from tests.e2e.etcd.test_tls import read_secret
from tests.e2e.recreation.application import REQUEST_SECONDS, SCHEDULE, SCHEDULE_NAME, V1, Application
from tests.e2e.recreation.scenario import await_scheduled_snapshot, restore_namespace, survive_recreation
from tests.support.clients.connection import OPTIONS
from tests.support.clients.watcher import prefix_end

SIZE = 3


class EtcdApplication(Application):
    api_version = V1
    kind = "EtcdCluster"
    name = "db"
    pod_selector = "etcd_cluster=db"
    suspended = False

    def __init__(self, cluster, namespace, bucket):
        super().__init__(cluster, namespace, bucket)
        self.etcd = Etcd(cluster, namespace)
        self.etcd.name = self.name
        self.channel = None
        self.token = ()

    def spec(self):
        schedule = {"name": SCHEDULE_NAME, "schedule": SCHEDULE, "destination": self.bucket.destination()}
        return {
            "size": SIZE,
            "version": "3.6.16",
            "storage": {"size": "512Mi"},
            "tls": {"mode": "Own"},
            "auth": {"enabled": True},
            "snapshots": [{**schedule, "suspend": self.suspended}],
        }

    def log_in(self):
        self.settle()
        ca = read_secret(self.etcd, f"{self.name}-ca")
        # No etcd user has this name, so only the password grants access.
        subject = Subject(common_name="nobody", client=True)
        client = issue_certificate(KeyPair(ca["tls.crt"], ca["tls.key"]), subject, time.time(), 3600)
        self.credentials = grpc.ssl_channel_credentials(ca["tls.crt"], client.key, client.certificate)
        self.password = read_secret(self.etcd, f"{self.name}-root")["password"].decode()
        eventually(self.logs_in, 60, "a login as root")

    def prepare(self):
        self.apply_original()
        self.log_in()
        self.run_once("EtcdSnapshot", "one", {"clusterName": self.name})
        # In place: if it ran again, all later writes would be gone.
        self.run_once("EtcdRestore", "back", {"clusterName": self.name, "source": {"snapshotName": "one"}})
        self.settle()

    def settle(self):
        self.etcd.settle(SIZE, lambda: self.etcd.ready() == SIZE)

    def logs_in(self):
        try:
            self.connect()
        except grpc.RpcError as error:
            return State(False, error.details())
        return State(True, "logged in")

    def connect(self):
        options = (*OPTIONS, ("grpc.ssl_target_name_override", f"{self.name}-client.{self.namespace}.svc"))
        channel = grpc.secure_channel(f"{self.etcd.address()}:{CLIENT_PORT}", self.credentials, options=options)
        self.close()
        self.channel = channel
        login = rpc.AuthenticateRequest(name="root", password=self.password)
        self.token = (("token", rpc.AuthStub(channel).Authenticate(login, timeout=REQUEST_SECONDS).token),)

    def close(self):
        if self.channel is not None:
            self.channel.close()

    def write(self, run, number):
        request = rpc.PutRequest(key=f"/{run}/{number}".encode(), value=str(number).encode())
        rpc.KVStub(self.channel).Put(request, timeout=REQUEST_SECONDS, metadata=self.token)

    def stored(self, run):
        prefix = f"/{run}/".encode()
        request = rpc.RangeRequest(key=prefix, range_end=prefix_end(prefix))
        return {int(one.value) for one in rpc.KVStub(self.channel).Range(request, timeout=30, metadata=self.token).kvs}


def test_etcd_is_recreated(cluster, namespace, bucket):
    application = EtcdApplication(cluster, namespace, bucket)
    try:
        survive_recreation(application)
    finally:
        application.close()


def test_prefix_is_kept_without_a_snapshot_between_restore_and_recreation(cluster, namespace, bucket):
    application = EtcdApplication(cluster, namespace, bucket)
    application.suspended = True
    try:
        application.prepare()
    finally:
        application.close()
    restore_namespace(application)
    application.settle()
    application.suspended = False
    application.apply_original()
    await_scheduled_snapshot(application, since=0)
