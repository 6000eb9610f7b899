"""A whole operator for an application whose members each hold a full copy of the data."""
