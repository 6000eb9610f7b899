"""Controllers for the ElasticsearchSnapshot and ElasticsearchRestore resources."""
