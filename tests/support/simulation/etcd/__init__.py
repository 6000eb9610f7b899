"""etcd in a simulated world."""
