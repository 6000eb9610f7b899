"""Snapshots: schedules, EtcdSnapshot and EtcdBackup resources."""
