"""Pure rules for operating etcd, one subject per folder. analyze.py defines their order."""
