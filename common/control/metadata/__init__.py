"""Puts the labels and annotations that a user requests on the objects that are generated for a resource."""
