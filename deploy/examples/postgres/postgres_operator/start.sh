# Runs in each member. BOOTSTRAP and PRIMARY come from the cluster's state.
set -eu
trap 'exit 1' INT TERM

# The data directory appears only when it is complete.
if [ ! -d "$PGDATA" ]; then
  new="$PGDATA.new"
  rm -rf "$new"
  if [ "$BOOTSTRAP" = "$HOSTNAME" ]; then
    initdb --pgdata "$new" --username postgres --encoding UTF8 --locale C --data-checksums --auth reject
  else
    until pg_basebackup --dbname "$UPSTREAM" --pgdata "$new" --checkpoint fast; do sleep 2; done
    touch "$new/standby.signal"
  fi
  mv "$new" "$PGDATA"
  sync
fi
chmod 700 "$PGDATA"

# A start can demote a member. Only the operator promotes one.
if [ "${PRIMARY:-$HOSTNAME}" != "$HOSTNAME" ]; then
  touch "$PGDATA/standby.signal"
fi

printf '%s\n' 'certificates admin postgres' 'certificates member postgres' > /tmp/ident.conf
printf '%s\n' \
  'local all postgres trust' \
  'hostssl replication postgres all cert map=certificates' \
  'hostssl all postgres all cert map=certificates' \
  'hostssl all all all scram-sha-256' > /tmp/hba.conf

exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp -c cluster_name="$HOSTNAME" \
  -c hba_file=/tmp/hba.conf -c ident_file=/tmp/ident.conf \
  -c ssl=on -c ssl_cert_file="$TLS/tls.crt" -c ssl_key_file="$TLS/tls.key" -c ssl_ca_file="$TLS/ca.crt" \
  -c primary_conninfo="$UPSTREAM" -c wal_retrieve_retry_interval=1s -c wal_keep_size=128MB -c max_wal_size=256MB
