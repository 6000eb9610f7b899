"""The etcd operator under the conformance suite."""
