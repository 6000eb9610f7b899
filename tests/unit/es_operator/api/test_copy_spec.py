from common.resources.decode import decode
from common.workload.copies import COPY_OF
from es_operator.api.v1 import KIND
from es_operator.cli.backup import BACKUP


def test_a_copy_reaches_no_other_system():
    config = {
        "cluster": {"remote": {"eu": {"seeds": ["eu:9300"]}}, "max_shards_per_node": 5},
        "xpack.monitoring.exporters.central": {"type": "http", "enabled": True},
    }
    spec = {
        "version": "8.19.0",
        "nodeSets": [{"name": "all", "config": {"reindex.remote.whitelist": "a:9200"}}],
        "config": config,
        "kibana": {},
        "extraServices": [{"name": "search"}],
        "service": {"type": "LoadBalancer", "annotations": {"external-dns.alpha.kubernetes.io/hostname": "a.org"}},
    }
    copy = decode(KIND, {"metadata": {"name": "old", "annotations": {COPY_OF: "db"}}, "spec": spec}).spec
    assert copy.config == {
        "cluster": {"max_shards_per_node": 5},
        "xpack.monitoring.exporters.central": {"type": "http"},
        "xpack.monitoring.exporters.central.enabled": False,
    }
    assert (copy.kibana, copy.extra_services, copy.node_sets[0].config) == (None, [], {})
    assert (copy.service.type, copy.service.annotations) == ("ClusterIP", {})


def test_not_even_a_replacement_has_the_identity_of_the_original():
    spec = {
        "clusterName": "search",
        "tls": {"mode": "Secrets", "httpSecret": "search-http"},
        "config": {"discovery.seed_hosts": ["search-0"], "cluster.remote.eu.seeds": ["eu:9300"]},
        "nodeSets": [{"name": "all", "statefulSet": {"name": "search", "claimName": "data"}}],
    }
    assert len(BACKUP.detach(spec)) == 4
    assert spec == {
        "tls": {"mode": "Own"},
        "config": {"cluster.remote.eu.seeds": ["eu:9300"]},
        "nodeSets": [{"name": "all", "statefulSet": {"claimName": "data"}}],
    }
