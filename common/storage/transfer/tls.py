"""Makes a TLS context safe for parallel requests."""

from __future__ import annotations

import ssl


def shared_by_threads(context: ssl.SSLContext) -> ssl.SSLContext:
    """Set the context's ALPN protocols once, and return it.

    urllib3 sets them for each connection, which frees memory that another thread reads (python/cpython#141012).
    """
    context.set_alpn_protocols(["http/1.1"])
    vars(context)["set_alpn_protocols"] = lambda protocols: None
    return context
