"""Every label and annotation of triad. A key that a release has written stays declared."""

from common.keys import class_keys, core_keys, es_keys, etcd_keys, label_keys, prom_keys, user_keys
from common.keys.declaration import DECLARED, PREFIX

__all__ = [
    "DECLARED",
    "PREFIX",
    "class_keys",
    "core_keys",
    "es_keys",
    "etcd_keys",
    "label_keys",
    "prom_keys",
    "user_keys",
]
