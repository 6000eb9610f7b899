"""The size limits of the API server and its etcd. A server-side dry run does not reach etcd, so it misses that one."""

from __future__ import annotations

import json
from collections.abc import Iterator

from common.kube.resource import CONFIG_MAP, SECRET
from common.manifests.document import Document, Finding

MAX_REQUEST_BYTES = 3 << 20
MAX_OBJECT_BYTES = 3 << 19  # the default of etcd's --max-request-bytes
MAX_DATA_BYTES = 1 << 20
MAX_ANNOTATION_BYTES = 256 << 10
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_GO_ESCAPES = {ord(character): f"\\u{ord(character):04x}" for character in "<>&\u2028\u2029"}


def check_size(document: Document) -> Iterator[Finding]:
    """Yield a finding for the first limit that an object exceeds."""
    size = _bytes(json.dumps(document.object, ensure_ascii=False, separators=(",", ":")).translate(_GO_ESCAPES))
    annotations = sum(_bytes(key + text) for key, text in document.texts("metadata", "annotations").items())
    if document.kind in (SECRET.kind, CONFIG_MAP.kind):
        stored = ("The data has", _data_bytes(document), f"a {document.kind} holds", MAX_DATA_BYTES)
    else:
        stored = ("The object has", size, "by default the API server's etcd stores", MAX_OBJECT_BYTES)
    limits = (stored, ("The request has", size, "the API server accepts", MAX_REQUEST_BYTES))
    for subject, used, holder, limit in limits:
        if used > limit:
            message = f"{subject} {used:,} bytes, but {holder} at most {limit:,}. Split it"
            yield document.finding((), "", message, error=True)
            return
    if annotations > MAX_ANNOTATION_BYTES:
        message = f"They have {annotations:,} bytes, but the limit is {MAX_ANNOTATION_BYTES:,}. Shorten them"
        yield document.finding("metadata.annotations", "metadata.annotations", message, error=True)
    elif annotations + len(_LAST_APPLIED) + size > MAX_ANNOTATION_BYTES:
        message = (
            f"A client-side apply copies these {size:,} bytes into the annotations, which hold at most "
            f"{MAX_ANNOTATION_BYTES:,}. Use kubectl apply --server-side, or ServerSideApply=true in Argo CD"
        )
        yield document.finding((), "", message, error=False)


def _data_bytes(document: Document) -> int:
    encoded = ("binaryData", "data") if document.kind == SECRET.kind else ("binaryData",)
    sizes = {
        key: len("".join(text.split()).rstrip("=")) * 3 // 4 if name in encoded else _bytes(text)
        for name in ("binaryData", "data", "stringData")
        for key, text in document.texts(name).items()
    }
    return sum(sizes.values())


def _bytes(text: str) -> int:
    return len(text.encode(errors="replace"))
