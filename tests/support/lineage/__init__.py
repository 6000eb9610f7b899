"""A seeded simulation of clusters that are backed up, lost and recovered through the real lineage."""
