"""The etcd gRPC API. Rules and object builders must not import this package."""
