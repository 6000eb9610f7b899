"""The PodDisruptionBudget of each shard."""
