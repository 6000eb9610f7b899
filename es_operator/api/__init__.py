"""Resource kinds and Elasticsearch versions. data.triad.dev/v1 is the hub; enterprises.upmc.com/v1 converts to it."""
