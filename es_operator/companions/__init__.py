"""Kibana, Cerebro and the exporter."""
