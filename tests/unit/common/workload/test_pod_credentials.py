from copy import deepcopy

import pytest

from common.kube.objects import ObjectMeta
from common.workload.pod_credentials import Trust, limit_credentials, trusted_containers

PLAIN = {"name": "PLAIN", "value": "1"}
SECRET = {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}


def pod(*mounts):
    container = {
        "name": "mine",
        "env": [PLAIN, SECRET],
        "envFrom": [{"secretRef": {"name": "a"}}],
        "volumeMounts": [{"name": "keys"}, *mounts],
    }
    volumes = [{"name": "keys", "secret": {}}, {"name": "files", "emptyDir": {}}, {"name": "script", "configMap": {}}]
    own = {"name": "own", "env": [SECRET]}
    return deepcopy({"serviceAccountName": "db", "initContainers": [container, own], "volumes": volumes})


@pytest.mark.parametrize("mounts", [(), ({"name": "script"},), ({"name": "files", "readOnly": True},)])
def test_a_container_that_prepares_no_files_gets_no_secret(mounts):
    spec = pod(*mounts)
    differences = limit_credentials(spec, ["mine"], Trust())
    mine, own = spec["initContainers"]
    assert mine == {"name": "mine", "env": [PLAIN], "envFrom": [], "volumeMounts": list(mounts)}
    assert own["env"] == [SECRET]
    assert "serviceAccountName" not in spec
    assert "initContainers[mine] gets no Secret" in differences[1]


@pytest.mark.parametrize("volume", ["files", "one-of-the-operator"])
def test_a_container_that_prepares_files_keeps_its_secrets_and_is_reported(volume):
    spec = pod({"name": volume})
    differences = limit_credentials(spec, ["mine"], Trust())
    assert spec["initContainers"] == pod({"name": volume})["initContainers"]
    assert "initContainers[mine] keeps its Secrets" in differences[1]


@pytest.mark.parametrize("trust", [Trust(backup_needs_identity=True), Trust(containers=frozenset({"server"}))])
def test_a_pod_that_keeps_its_identity_lacks_the_untrusted_containers(trust):
    spec = pod({"name": "files"})
    (difference,) = limit_credentials(spec, ["mine"], trust)
    assert spec["serviceAccountName"] == "db"
    assert [container["name"] for container in spec["initContainers"]] == ["own"]
    assert "triad.dev/trusted-containers" in difference


def test_a_trusted_container_keeps_everything():
    cluster = ObjectMeta(name="db", annotations={"triad.dev/trusted-containers": "other, mine"})
    spec = pod()
    (difference,) = limit_credentials(spec, ["mine"], Trust(containers=trusted_containers(cluster)))
    assert spec == pod()
    assert "is trusted" in difference
