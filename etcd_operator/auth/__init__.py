"""The users and roles in etcd, the operator's login, and the revocation of access."""
