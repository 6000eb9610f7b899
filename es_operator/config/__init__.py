"""ElasticsearchConfig resources: the templates, policies and other items in a cluster."""
