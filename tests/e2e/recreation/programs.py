"""A small client program for each application. None knows about backups, and none installs its schema twice.

Like a pod, a program finds its server through the Service and the Secrets of today. A request raises OSError if the
server is unavailable. Any other error is one that a real program could not retry.
"""

import base64
import json
from abc import ABC, abstractmethod
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlencode

import grpc
import psycopg
from aetcd import rpc

from deploy.install.elastic import login
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.nodes.remote_write import HEADERS, request_body
from tests.e2e.recreation.application import V1
from tests.support.clients.connection import OPTIONS
from tests.support.clients.watcher import prefix_end

NAME = "shop"
REQUEST_SECONDS = 10
WRITES_PER_ROLLOVER = 15


class Program(ABC):
    def __init__(self, cluster, namespace, folder, name=NAME):
        self.cluster = cluster
        self.name = name
        self.namespace = namespace
        self.folder = folder

    @abstractmethod
    def install(self):
        """Create the schema."""

    @abstractmethod
    def write(self, number):
        """Return only if the order was acknowledged."""

    @abstractmethod
    def read(self):
        """Return the numbers of all orders."""

    def address(self, service):
        return self._get("Service", service)["spec"]["clusterIP"]

    def secret(self, name):
        return {key: base64.b64decode(value) for key, value in self._get("Secret", name)["data"].items()}

    def _get(self, kind, name):
        found = self.cluster.get("v1", kind, self.namespace, name)
        if found is None:
            raise ConnectionError(f"{kind} {name} does not exist")
        return found


class EtcdProgram(Program):
    """Its schema is a key with a version, which every write is conditional on."""

    SCHEMA = b"/shop/schema"
    ORDERS = b"/shop/orders/"

    def install(self):
        with self.connected() as kv:
            kv.Put(rpc.PutRequest(key=self.SCHEMA, value=b"1"), timeout=REQUEST_SECONDS)

    def write(self, number):
        has_schema = rpc.Compare(key=self.SCHEMA, target=rpc.Compare.VALUE, result=rpc.Compare.EQUAL, value=b"1")
        put = rpc.PutRequest(key=self.ORDERS + b"%d" % number, value=b"%d" % number)
        request = rpc.TxnRequest(compare=[has_schema], success=[rpc.RequestOp(request_put=put)])
        with self.connected() as kv:
            response = kv.Txn(request, timeout=REQUEST_SECONDS)
        assert response.succeeded, "the schema is missing"
        self.revision = response.header.revision

    def read(self):
        request = rpc.RangeRequest(key=self.ORDERS, range_end=prefix_end(self.ORDERS))
        with self.connected() as kv:
            return {int(one.value) for one in kv.Range(request, timeout=REQUEST_SECONDS).kvs}

    @contextmanager
    def connected(self):
        tls = self.secret(f"{self.name}-client-tls")
        credentials = grpc.ssl_channel_credentials(tls["ca.crt"], tls["tls.key"], tls["tls.crt"])
        options = (*OPTIONS, ("grpc.ssl_target_name_override", f"{self.name}-client.{self.namespace}.svc"))
        with grpc.secure_channel(
            f"{self.address(f'{self.name}-client')}:2379", credentials, options=options
        ) as channel:
            try:
                yield rpc.KVStub(channel)
            except grpc.RpcError as error:
                if error.code() in (grpc.StatusCode.PERMISSION_DENIED, grpc.StatusCode.UNAUTHENTICATED):
                    raise
                raise ConnectionError(error.details()) from error


class SearchProgram(Program):
    """Writes to a data stream of Elasticsearch or OpenSearch. A write needs its pipeline, a rollover its template."""

    _writes_since_rollover = 0

    def install(self):
        # The local images have no ingest processors. A write is rejected all the same if its pipeline is missing.
        self._ask("PUT", "/_ingest/pipeline/orders", {"processors": []})
        template = {
            "settings": {"default_pipeline": "orders", "auto_expand_replicas": "0-1"},
            "mappings": {"dynamic": "strict", "properties": {"number": {"type": "long"}}},
        }
        stream = {"index_patterns": ["orders"], "data_stream": {}, "template": template}
        self._ask("PUT", "/_index_template/orders", stream)
        self.write(-1)  # creates the data stream; the local Elasticsearch image lacks the API for that

    def write(self, number):
        if self._writes_since_rollover == WRITES_PER_ROLLOVER:
            assert self._ask("POST", "/orders/_rollover")["rolled_over"]
            self._writes_since_rollover = 0
        document = {"@timestamp": datetime.now(UTC).isoformat(), "number": number}
        self._ask("POST", "/orders/_doc?refresh=true", document)
        self._writes_since_rollover += 1

    def read(self):
        found = self._ask("GET", "/orders/_search?size=10000&allow_partial_search_results=false")
        return {hit["_source"]["number"] for hit in found["hits"]["hits"]}

    def client(self):
        user = login(self.cluster, V1, self.namespace, self.name)  # None without TLS
        return RestClient(self.address(f"{self.name}-es"), user)

    def _ask(self, method, path, body=None):
        try:
            return self.client().ask(method, path, body, timeout=3 * REQUEST_SECONDS)
        except HTTPException as error:
            raise ConnectionError(repr(error)) from error
        except RequestError as error:
            if error.status < 500:
                raise
            raise ConnectionError(str(error)) from error


class PrometheusProgram(Program):
    """Pushes each order as a sample, because Prometheus acknowledges those and not the scraped ones."""

    def install(self):
        """Prometheus has no schema."""

    def write(self, number):
        self._ask("POST", "/api/v1/write", request_body(number, "shop_order"), HEADERS)

    def read(self):
        answer = json.loads(self._ask("GET", f"/api/v1/query?{urlencode({'query': 'shop_order[1h]'})}", None, {}))
        return {int(value) for series in answer["data"]["result"] for _, value in series["values"]}

    def _ask(self, method, path, body, headers):
        with closing(HTTPConnection(self._resolve("prometheus-operated"), 9090, timeout=REQUEST_SECONDS)) as connection:
            try:
                connection.request(method, path, body, headers)
                response = connection.getresponse()
                answer = response.read()
            except HTTPException as error:
                raise ConnectionError(repr(error)) from error
        if response.status >= 500:
            raise ConnectionError(f"{response.status} {answer}")
        assert response.status < 300, answer
        return answer

    def _resolve(self, service):
        """Return an address that DNS has for a headless Service."""
        selector = f"kubernetes.io/service-name={service}"
        for slice_ in self.cluster.list_("discovery.k8s.io/v1", "EndpointSlice", self.namespace, selector):
            for endpoint in slice_["endpoints"] or ():
                if endpoint["conditions"]["ready"]:
                    return endpoint["addresses"][0]
        raise ConnectionError(f"Service {service} has no endpoints")


class PostgresProgram(Program):
    def install(self):
        with self.connected() as session:
            session.execute("CREATE TABLE orders (number bigint PRIMARY KEY)")

    def write(self, number):
        with self.connected() as session:
            session.execute("INSERT INTO orders VALUES (%s)", [number])

    def read(self):
        with self.connected() as session:
            return {number for (number,) in session.execute("SELECT number FROM orders")}

    @contextmanager
    def connected(self):
        options = {
            "host": f"{self.name}.{self.namespace}.svc",
            "hostaddr": self.address(self.name),
            "sslmode": "verify-full",
        }
        tls = self.secret(f"{self.name}-admin-tls")
        for option, key in (("sslrootcert", "ca.crt"), ("sslcert", "tls.crt"), ("sslkey", "tls.key")):
            path = self.folder / key
            path.touch(0o600)
            path.write_bytes(tls[key])
            options[option] = str(path)
        options |= {"connect_timeout": REQUEST_SECONDS, "tcp_user_timeout": 1000 * REQUEST_SECONDS}
        try:
            with psycopg.connect(**options, user="postgres", autocommit=True) as session:
                yield session
        except psycopg.OperationalError as error:
            raise ConnectionError(str(error)) from error
