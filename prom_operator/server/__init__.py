"""What Prometheus, Alertmanager and ThanosRuler share: StatefulSets of identical pods that mount generated files."""
