"""A takeover of one node whose init container writes to config/, and whose TLS settings are restricted."""

import socket
import ssl

from deploy.install.images import make_images
from tests.e2e.es.takeover_sources import SourceCluster
from tests.e2e.es.test_takeover import await_condition, migrated
from tests.support.cli import Triad
from tests.support.es import sources
from tests.support.es.migration import add_eck_init_container, add_settings

SCRIPT = "mkdir -p config/analysis && echo the > config/analysis/stop.txt && touch plugins/a && rm plugins/a"
SETTINGS = {
    "xpack.security.http.ssl.supported_protocols": ["TLSv1.3"],
    "xpack.security.http.ssl.cipher_suites": ["TLS_AES_128_GCM_SHA256"],
    "xpack.security.authc.realms.native.native1.cache.ttl": "1m",
}


def cipher(search):
    context = ssl.create_default_context(cadata=search.source.ca)
    with (
        socket.create_connection((search.address(), 9200), 30) as plain,
        context.wrap_socket(plain, server_hostname=search.source.service) as connection,
    ):
        return connection.cipher()[0]


def test_init_containers_and_settings_keep_their_effect(cluster, namespace, kubeconfig, kubectl, tmp_path):
    make_images(kubeconfig, "elasticsearch-8.19.0")
    source = sources.eck(namespace, count=1)
    add_eck_init_container(source, "words", SCRIPT)
    add_settings(source, SETTINGS)
    search = SourceCluster(cluster, namespace, source)
    search.start()

    manifest, commands = migrated(search, Triad(kubeconfig), tmp_path)
    for command in commands:
        kubectl(*command)
    kubectl("apply", "-f", str(manifest))
    await_condition(search, "TakenOver", "AwaitingCommit")

    (pod,) = search.source_pods()
    assert [container["name"] for container in pod["spec"]["initContainers"]] == ["settings", "plugins", "words"]
    stop_words = {"type": "stop", "stopwords_path": "analysis/stop.txt"}
    request = {"tokenizer": "standard", "filter": [stop_words], "text": "the a"}
    assert [found["token"] for found in search.rest().ask("POST", "/_analyze", request)["tokens"]] == ["a"]
    assert cipher(search) == "TLS_AES_128_GCM_SHA256"
