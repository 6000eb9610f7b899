# A patch for Argo CD's ConfigMap, with health checks for triad's kinds. See docs/gitops.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.data.triad.dev_EtcdCluster: &health |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function holds(name)
      return conditions[name] ~= nil and conditions[name].status == "True"
    end

    local ready = conditions.Ready
    if ready == nil or ready.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Waiting for the operator to apply the spec"}
    end
    local health = "Progressing"
    if holds("Stalled") then
      health = "Degraded"
    elseif conditions.Progressing ~= nil and conditions.Progressing.reason == "Paused" then
      health = "Suspended"
    elseif holds("Ready") then
      health = "Healthy"
    elseif ready.status == "Unknown" then
      health = "Unknown"
    elseif holds("Degraded") and not holds("Reconciling") then
      health = "Degraded"
    end
    return {status = health, message = ready.message or ready.reason}
  resource.customizations.health.data.triad.dev_EtcdSnapshot: *health
  resource.customizations.health.data.triad.dev_EtcdRestore: *health
  resource.customizations.health.data.triad.dev_EtcdRehearsal: *health
  resource.customizations.health.data.triad.dev_EtcdClass: *health
  resource.customizations.health.data.triad.dev_EtcdUser: *health
  resource.customizations.health.data.triad.dev_ElasticsearchCluster: *health
  resource.customizations.health.data.triad.dev_ElasticsearchSnapshot: *health
  resource.customizations.health.data.triad.dev_ElasticsearchRestore: *health
  resource.customizations.health.data.triad.dev_ElasticsearchRehearsal: *health
  resource.customizations.health.data.triad.dev_ElasticsearchClass: *health
  resource.customizations.health.data.triad.dev_ElasticsearchConfig: *health
  resource.customizations.health.data.triad.dev_ElasticsearchUser: *health
  resource.customizations.health.data.triad.dev_PrometheusSnapshot: *health
  resource.customizations.health.data.triad.dev_PrometheusRestore: *health
  resource.customizations.health.data.triad.dev_PrometheusRehearsal: *health
  resource.customizations.health.data.triad.dev_PrometheusClass: *health
  resource.customizations.health.etcd.database.coreos.com_EtcdCluster: *health
  resource.customizations.health.etcd.database.coreos.com_EtcdBackup: *health
  resource.customizations.health.etcd.database.coreos.com_EtcdRestore: *health
  resource.customizations.health.etcd.coreos.com_Cluster: *health
  resource.customizations.health.enterprises.upmc.com_ElasticsearchCluster: *health
