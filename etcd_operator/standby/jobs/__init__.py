"""The programs in the pods of a standby cluster, which keep a database file current while etcd does not run."""
