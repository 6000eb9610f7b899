from types import SimpleNamespace

from common.cli.doctor.copies import check_leftovers
from common.workload.copies import COPY_OF
from common.workload.names import INSTANCE_LABEL, MANAGED_BY_LABEL


def claim(cluster, **annotations):
    labels = {MANAGED_BY_LABEL: "etcd-operator", INSTANCE_LABEL: cluster}
    return {"metadata": {"name": f"data-{cluster}-0", "labels": labels, "annotations": annotations}}


def test_only_the_volumes_of_a_deleted_copy_are_reported():
    claims = [claim("old", **{COPY_OF: "db"}), claim("running", **{COPY_OF: "db"}), claim("deleted")]
    running = SimpleNamespace(name="running", application=SimpleNamespace(operator_name="etcd-operator"))
    (finding,) = check_leftovers(SimpleNamespace(name="team", clusters=[running], owned=lambda kind: claims))
    assert finding.message == "PVC data-old-0: made for the copy old of db, which does not exist"
    assert "`triad delete-copy -n team old`" in finding.remedy
