"""The `data.triad.dev/v1` EtcdClass."""

from common.sdk import Resource
from common.sdk.classes import class_kind
from etcd_operator.api import v1

KIND = class_kind(Resource("data.triad.dev", "v1", "EtcdClass", "etcdclasses", namespaced=False), v1.KIND, revision=2)
