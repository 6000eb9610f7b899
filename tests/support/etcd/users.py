"""A real etcd member with TLS, and the operator's rules and calls for its users, against a fake API server."""

from __future__ import annotations

import asyncio
import subprocess
import time
import uuid
from contextlib import asynccontextmanager

import grpc
import msgspec
from aetcd import rpc
from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from common.control.reconcile.bookkeeping import resource_key
from common.features.users.accounts import observe_accounts
from common.kube.address import pod_address
from common.kube.resource import NAMESPACE
from common.kube.secrets import read_secret
from common.resources.decode import decode
from common.sdk import CONFIG_MAP, POD, STATEFUL_SET, Pod, RawObject, StatefulSet
from etcd_operator.api import v1, v1_user
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.auth.act import AuthExecutor
from etcd_operator.auth.observe import observe_auth, observe_credentials, root_login
from etcd_operator.auth.rules import sync_auth
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS
from etcd_operator.client.login import _TOKENS
from etcd_operator.operator import OPERATOR
from etcd_operator.restore.auth import auth_reset, invalidate_passwords
from etcd_operator.restore.jobs import restore
from etcd_operator.restore.jobs.volume import MemberDataDir
from etcd_operator.tls.observation import TLS_ANNOTATION, encode_tls_config
from etcd_operator.users.policy import USER_POLICY
from etcd_operator.users.rules import auth_goal
from etcd_operator.workload.names import VERSION_ANNOTATION, object_labels
from tests.support.certificates import write_secret
from tests.support.etcd.observations import KEY
from tests.support.etcd.tls import tls_harness
from tests.support.ports import free_port
from tests.support.servers import Process, program
from tests.support.versions import ETCD_VERSION

LOOPBACK = "127.0.0.1"
POD_UID = "uid-of-db-0"
TIMEOUT_SECONDS = 10


class Client:
    """A gRPC client with the data of a Secret. It keeps its connection and its token."""

    def __init__(self, target, binding):
        self.binding = binding
        self.metadata = ()
        options = (*BASE_CHANNEL_OPTIONS, ("grpc.use_local_subchannel_pool", 1))
        if "ca.crt" in binding:
            tls = grpc.ssl_channel_credentials(binding["ca.crt"], binding.get("tls.key"), binding.get("tls.crt"))
            name = ("grpc.ssl_target_name_override", binding["host"].decode())
            self.channel = grpc.secure_channel(target, tls, (*options, name))
        else:
            self.channel = grpc.insecure_channel(target, options)

    def call(self, stub, method, request):
        return getattr(stub(self.channel), method)(request, metadata=self.metadata, timeout=TIMEOUT_SECONDS)

    def can_write(self, key):
        """Return False if etcd refuses the login or the write, and raise any other error."""
        try:
            if "password" in self.binding and not self.metadata:
                login = rpc.AuthenticateRequest(name=self.binding["username"], password=self.binding["password"])
                self.metadata = (("token", self.call(rpc.AuthStub, "Authenticate", login).token),)
            self.call(rpc.KVStub, "Put", rpc.PutRequest(key=key.encode()))
        except grpc.RpcError as error:
            if error.code().name in ("PERMISSION_DENIED", "UNAUTHENTICATED", "INVALID_ARGUMENT"):
                return False
            raise
        return True


class Database:
    def __init__(self, kube, folder, version, tls):
        self.kube = kube
        self.world = kube.world
        self.folder = folder
        self.port = free_port()
        self.metrics_port = free_port()
        self.process = None
        self.client_service = ServiceState.OPEN
        self._release = f"etcd-{version}"
        self._spec = {"version": version, "tls": tls}
        self._peer_url = f"http://{LOOPBACK}:{free_port()}"

    def edit(self, auth, annotations=None):
        metadata = {"name": KEY.name, "namespace": KEY.namespace, "uid": "uid-of-db", "annotations": annotations or {}}
        self.kube.resource = decode(v1.KIND, {"metadata": metadata, "spec": self._spec | {"auth": auth}})
        self.world.custom[KEY.kind].discard(KEY.namespace, KEY.name)
        self.world.custom[KEY.kind].put(self.kube.resource)

    async def create(self):
        self.kube.now = time.time()
        self.world.route = lambda _, __, port: (LOOPBACK, self.metrics_port if port == METRICS_PORT else self.port)
        self.world.store(CONFIG_MAP).decode = msgspec.json.Decoder(RawObject).decode
        self.edit(None)
        await self.kube.turn()
        config = self.kube.config
        url = f"{config.client_scheme}://{LOOPBACK}:{self.port}"
        flags = [f"--listen-client-urls={url}", f"--advertise-client-urls={url}", f"--data-dir={self.folder}/data"]
        flags += [f"--listen-peer-urls={self._peer_url}", *self._peer_flags(), "--unsafe-no-fsync", "--bcrypt-cost=4"]
        flags += ["--heartbeat-interval=10", "--election-timeout=100"]
        flags += [f"--listen-metrics-urls=http://{LOOPBACK}:{self.metrics_port}"]
        if config.server:
            write_secret(self.folder, (await self.kube.secret(config.server)).data)
            flags += [f"--cert-file={self.folder}/tls.crt", f"--key-file={self.folder}/tls.key"]
        if config.server and config.client_authentication:
            flags += ["--client-cert-auth", f"--trusted-ca-file={self.folder}/ca.crt"]
        self.process = Process([str(program(self._release, "server")), *flags], self.port, self.folder / "log")
        self.process.start()
        annotations = {TLS_ANNOTATION: encode_tls_config(config), VERSION_ANNOTATION: self._spec["version"]}
        metadata = {"name": "db", "namespace": KEY.namespace, "labels": object_labels(KEY), "annotations": annotations}
        status = {"phase": "Running", "podIP": LOOPBACK, "conditions": [{"type": "Ready", "status": "True"}]}
        self._cache(STATEFUL_SET, StatefulSet, {"metadata": metadata, "spec": {}})
        self._cache(POD, Pod, {"metadata": metadata | {"name": "db-0", "uid": POD_UID}, "status": status})

    def _peer_flags(self):
        return [f"--initial-advertise-peer-urls={self._peer_url}", f"--initial-cluster=default={self._peer_url}"]

    def _cache(self, resource, view, manifest):
        self.world.store(resource).put(msgspec.json.decode(msgspec.json.encode(manifest), type=view))

    @property
    def _address(self):
        return pod_address(self.world.route, KEY.namespace, "db-0", LOOPBACK)

    async def observe(self):
        observed = await self.kube.see()
        login = root_login(KEY, observed.spec, observed.tls, self.world)
        credentials = await observe_credentials(KEY, str(self.folder), login, observed.credentials, self.world)
        accounts = await observe_accounts(USER_POLICY, self.kube.resource, self.world)
        auth = await observe_auth(KEY, observed.spec, self._address, credentials, self.world, login, accounts)
        return replace(observed, auth=auth, credentials=credentials, client_service=self.client_service)

    async def reconcile(self):
        """Reconcile the cluster until it plans nothing."""
        for _ in range(100):
            observed = await self.observe()
            if (plan := sync_auth(observed)) is None:
                return
            if not plan.steps:  # a member that has just started has no cluster version yet
                await asyncio.sleep(0.2)
            executor = AuthExecutor(KEY, self.kube.resource, self.world, self.kube.client, auth_goal(observed))
            for step in plan.steps:
                await executor.execute(
                    step.action,
                    self._address,
                    observed.credentials,
                    logs_in=observed.auth.login is not None,
                    voters={POD_UID: self._address},
                )
        raise AssertionError(plan)

    async def declare(self, name, namespace=KEY.namespace, annotations=None, **spec):
        """Create or edit an EtcdUser, by default with access to the prefix /<name>/."""
        defaults = {"clusterName": KEY.name, "clusterNamespace": KEY.namespace}
        defaults["permissions"] = [{"key": f"/{name}/", "prefix": True}]
        metadata = {"name": name, "namespace": namespace, "annotations": annotations or {}}
        manifest = {"apiVersion": "data.triad.dev/v1", "kind": "EtcdUser", "metadata": metadata}
        user = decode(v1_user.KIND, await self.kube.api.put("etcdusers", manifest | {"spec": defaults | spec}))
        self.world.custom[v1_user.KIND.key].put(user)
        return user

    async def delete(self, name, namespace=KEY.namespace):
        await self.kube.api.remove("etcdusers", namespace, name)
        self.world.custom[v1_user.KIND.key].discard(namespace, name)

    async def reconcile_user(self, user):
        """Reconcile a user once, and return the reason of its condition Synced."""
        key = resource_key(user)
        plan = OPERATOR.analyze(await OPERATOR.observe(key, user, self.world))
        for step in plan.steps:
            await OPERATOR.act(step.action, key, self.world, self.kube.client)
        user.status = plan.status
        return next(condition.reason for condition in plan.conditions if condition.type == "Synced")

    async def binding(self, user):
        secret = await read_secret(self.kube.client, user.metadata.namespace, USER_POLICY.secret_name(user))
        return secret and secret.data

    async def provision(self, name, **options):
        """Declare a user, reconcile until its login is verified, and return the data of its Secret."""
        user = await self.declare(name, **options)
        for _ in range(2):
            await self.reconcile()
            reason = await self.reconcile_user(user)
        assert reason == "LoginVerified", reason
        return await self.binding(user)

    def client(self, binding):
        return Client(f"{LOOPBACK}:{self.port}", binding)

    async def root(self):
        return self.client((await self.kube.secret("db-client-tls")).data | {"host": b"localhost"})

    async def snapshot(self, root=None):
        root = root or await self.root()
        return b"".join(part.blob for part in root.call(rpc.MaintenanceStub, "Snapshot", rpc.SnapshotRequest()))

    async def restore(self, snapshot):
        """Run the steps of the init containers and start the member, without a reconcile."""
        observed = await self.observe()
        for step in invalidate_passwords(observed, ""):
            self.world.remember(CONFIG_MAP, await self.kube.client.apply(step.action.object, OPERATOR.name))
        self.process.stop()
        reset = auth_reset(observed)
        if reset and (source := reset.root_password):
            (self.folder / "root-password").write_bytes((await self.kube.secret(source.name)).data[source.key])
        self._replace_data(snapshot, msgspec.json.encode(reset).decode())
        self.process.start()

    def _replace_data(self, snapshot, reset):
        id_ = uuid.uuid4().hex
        volume = MemberDataDir(self.folder, id_)
        volume.begin()
        volume.snapshot.write_bytes(snapshot)
        volume.real.touch()
        command = [program(self._release, "etcdutl"), "snapshot", "restore", volume.snapshot, *self._peer_flags()]
        subprocess.run([*command, f"--data-dir={volume.restored}"], check=True, capture_output=True)
        options = restore.parser().parse_args(
            [
                "swap",
                f"--folder={self.folder}",
                f"--id={id_}",
                f"--reset-auth={reset}",
                f"--root-password={self.folder}/root-password",
            ]
        )
        options.do(options)


@asynccontextmanager
async def database(folder, version=ETCD_VERSION, **tls):
    """Run a member without authentication during the block."""
    _TOKENS.clear()  # every test's cluster has the same UID, and an earlier member's token makes calls hang
    async with tls_harness(**tls) as kube:
        kube.api.served.append(v1_user.KIND.resource)
        kube.api.storage.create({"metadata": {"name": "shop"}}, NAMESPACE)  # for users in another namespace
        db = Database(kube, folder, version, tls)
        try:
            await db.create()
            kube.start()
            yield db
        finally:
            if db.process is not None:
                db.process.stop()
