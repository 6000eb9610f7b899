#!/bin/bash
# A stand-in for the entry point of Bitnami's image: it turns the documented variables of its chart into settings.
set -euo pipefail
export ES_PATH_CONF=/opt/bitnami/elasticsearch/config ES_JAVA_OPTS="-Xms$ELASTICSEARCH_HEAP_SIZE -Xmx$ELASTICSEARCH_HEAP_SIZE ${ES_JAVA_OPTS:-}"
ELASTIC_PASSWORD=$(<"$ELASTICSEARCH_PASSWORD_FILE")
export ELASTIC_PASSWORD
cp config/log4j2.properties "$ES_PATH_CONF"
grep -v gc.log config/jvm.options >"$ES_PATH_CONF/jvm.options" # the root file system is read-only
{
  echo "cluster.name: $ELASTICSEARCH_CLUSTER_NAME"
  echo "node.name: $HOSTNAME"
  echo "path.data: /bitnami/elasticsearch/data"
  echo "path.logs: /opt/bitnami/elasticsearch/logs"
  echo "network.bind_host: 0.0.0.0"
  echo "network.publish_host: $ELASTICSEARCH_ADVERTISED_HOSTNAME"
  echo "discovery.seed_hosts: [$ELASTICSEARCH_CLUSTER_HOSTS]"
  if [[ $ELASTICSEARCH_IS_DEDICATED_NODE == yes ]]; then echo "node.roles: [$ELASTICSEARCH_NODE_ROLES]"; fi
  if [[ $ELASTICSEARCH_NODE_ROLES == *master* ]]; then
    echo "cluster.initial_master_nodes: [${ELASTICSEARCH_CLUSTER_MASTER_HOSTS// /,}]"
  fi
  echo "xpack.security.enabled: true"
  echo "xpack.security.transport.ssl.verification_mode: $ELASTICSEARCH_TLS_VERIFICATION_MODE"
  for part in http transport; do
    echo "xpack.security.$part.ssl: {enabled: true, key: certs/tls.key, certificate: certs/tls.crt, certificate_authorities: certs/ca.crt}"
  done
  cat "$ES_PATH_CONF/my_elasticsearch.yml"
} >"$ES_PATH_CONF/elasticsearch.yml"
exec /usr/local/bin/docker-entrypoint.sh
