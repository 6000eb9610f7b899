"""An example operator for PostgreSQL. It does no automatic failover, and is not meant for production."""
