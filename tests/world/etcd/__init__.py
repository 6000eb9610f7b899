"""The etcd operator in a simulated cluster."""
