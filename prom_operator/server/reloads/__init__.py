"""Getting a new configuration to running pods, and what they need for it."""
