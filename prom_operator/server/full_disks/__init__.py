"""Failed writes on a full volume, and the repair of the write-ahead log."""
