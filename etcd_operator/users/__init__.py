"""EtcdUser resources: their accounts, permissions and Secrets."""
