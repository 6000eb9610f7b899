"""The documented NetworkPolicies allow all that triad attempts. A blocked connection need not fail the demo.

`make production-test` runs this after the demo.
"""

import os
import re

from deploy.demo.short import NAMESPACE
from deploy.local import kubectl
from deploy.local.settings import instance_of
from deploy.local.shell import run

# The enforcer logs "none" for a pod whose address it does not know yet, or no longer knows.
CONNECTION = re.compile(r'srcPod="(\S+)" dstPod="(\S+)".*?:\d+ [\d.]+:(\d+) .*?verdict="(\w+)"', re.S)


def test_no_connection_between_the_pods_of_the_demo_was_dropped():
    instance = instance_of(os.environ["KUBECONFIG"])
    log = run(kubectl.words(instance, "--namespace=kube-system", "logs", "deployment/kube-network-policies"))
    seen = {one for one in CONNECTION.findall(log) if "none" not in one and f"{NAMESPACE}/" in one[0] + one[1]}
    assert {"53", "2379", "2380", "7070", "9200", "9300", "9090"} <= {port for _, _, port, _ in seen}
    assert {one for one in seen if one[-1] != "accept"} == set()
