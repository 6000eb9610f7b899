"""elasticsearch.yml, the dynamic cluster settings, and the blocks and filters among them."""
