"""Retirements: their records in the storage, the backups that they name, and the annotation of a cluster."""
