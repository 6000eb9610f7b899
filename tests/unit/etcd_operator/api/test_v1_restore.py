from common.resources.decode import decode
from etcd_operator.api import v1_restore


def test_template_that_imports_a_cluster_is_rejected():
    template = {"version": "3.6.16", "importFrom": {"endpoints": ["http://etcd.invalid:2379"]}}
    manifest = {"metadata": {"name": "back", "namespace": "ns"}, "spec": {"clusterName": "db", "template": template}}
    assert "template.importFrom cannot be used" in decode(v1_restore.KIND, manifest).problem.message
