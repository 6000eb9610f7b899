"""What etcd supplies for the reconciler of EtcdRehearsals."""
