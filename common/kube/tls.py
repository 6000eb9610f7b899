"""Certificate verification that is the same on every Python version."""

from __future__ import annotations

import ssl


def verify_like_kubectl(context: ssl.SSLContext) -> ssl.SSLContext:
    """Make the context accept the CAs that Go programs accept, and return it.

    Python 3.13's strict mode rejects certificates without key identifiers, as in older EKS clusters. Earlier versions
    do not accept an intermediate CA as the trust anchor.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    return context
