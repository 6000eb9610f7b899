#!/bin/bash
# Starts OpenSearch unless another command is given. It obeys the same variables as the official image's entry point.
set -euo pipefail
case ${1:-opensearch} in
opensearch) shift || true ;;
-*) ;;
*) exec "$@" ;;
esac
umask 0002

# A variable with a dotted name, such as cluster.name, is a setting.
while IFS= read -r -d '' variable; do
  if [[ $variable =~ ^[a-z0-9_]+\.[a-z0-9_][^=]*=. ]]; then set -- "$@" "-E$variable"; fi
done < <(env -0)

# Unless one of these two is set, the node gets the publicly known demo certificates and users.
if [[ ${DISABLE_SECURITY_PLUGIN:-} == true ]]; then
  set -- "$@" -Eplugins.security.disabled=true
elif [[ ${DISABLE_INSTALL_DEMO_CONFIG:-} != true ]]; then
  bash plugins/opensearch-security/tools/install_demo_configuration.sh -y -i -s
fi

# A volume that is a directory shares the machine's disk, so percentages would block allocation with gigabytes still
# free. The disks of the production profile keep the default watermarks.
disk=cluster.routing.allocation.disk.watermark
if ! grep -qs watermark config/opensearch.yml && ! grep -qs '^/dev/loop[0-9]* [^ ]*/data ' /proc/self/mounts; then
  set -- "$@" "-E$disk.low=2gb" "-E$disk.high=1gb" "-E$disk.flood_stage=500mb"
fi
exec bin/opensearch "$@"
