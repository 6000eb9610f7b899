"""Pure rules for operating etcd, one subject per module. analyze.py defines their order."""
