"""The simulation of etcd."""
