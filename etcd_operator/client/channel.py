"""What holds for each gRPC channel to a member, whoever dials."""

from __future__ import annotations

BASE_CHANNEL_OPTIONS = (
    ("grpc.enable_http_proxy", 0),  # pods' addresses are never behind one
    ("grpc.enable_retries", 0),
)
"""Each call is tried once; whoever calls decides whether to ask again.

gRPC's core tries a call that never left it again and again, at once and without an end ("transparent retries", gRFC
A6), and keeps what each try took until the call is over. A member that is told to end while it shakes hands says so
(GOAWAY) together with its settings and keeps the connection for a moment: one such call took 300 MB in each of its two
seconds. The operator was killed for its memory by it.
"""
EMPTY_USER_ERROR = "user name is empty"
"""What a member says to who shows neither a certificate nor a password where users and roles are in force."""
PERMISSION_DENIED_ERROR = "etcdserver: permission denied"
"""What it says there to who is somebody else. From 3.5.28, 3.6.9 and 3.7 on it tells root alone how it is."""
