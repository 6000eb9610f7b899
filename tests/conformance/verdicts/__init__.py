"""The same mistake gets the same verdict in every application."""
