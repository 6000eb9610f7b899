{{- /* Formats are checked here, because the schema would report a regular expression instead of an example. */}}
{{- $label := "[a-z0-9]([-a-z0-9]*[a-z0-9])?" }}
{{- $path := "[a-z0-9]+([-._]+[a-z0-9]+)*" }}
{{- $host := printf "(localhost|%s(\\.%s)+|%s(\\.%s)*:[0-9]+)" $label $label $label $label }}

{{- with .Values.image }}
{{- if not .repository }}
{{- fail (printf "image.repository is empty, and no image is published. Run `make push IMAGE=registry.example.com/triad:%[1]s`, then pass --set image.repository=registry.example.com/triad --set image.tag=%[1]s" $.Chart.AppVersion) }}
{{- end }}
{{- if not (regexMatch (printf "^(%s/)?%s(/%s)*$" $host $path $path) .repository) }}
{{- fail (printf "image.repository is %q. Use a name such as registry.example.com/triad, and put the version in image.tag or image.digest" .repository) }}
{{- end }}
{{- if not (regexMatch "^(\\w[-.\\w]{0,127})?$" .tag) }}
{{- fail (printf "image.tag is %q. Use a tag such as %s; a digest belongs in image.digest" .tag $.Chart.AppVersion) }}
{{- end }}
{{- if not (regexMatch "^(sha256:[0-9a-f]{64})?$" .digest) }}
{{- fail (printf "image.digest is %q. Use sha256: followed by 64 hexadecimal digits" .digest) }}
{{- end }}
{{- end }}

{{- with .Values.registryMirror }}
{{- if not (regexMatch (printf "^%s(/%s)*/?$" $host $path) .) }}
{{- fail "registryMirror must be a registry host with an optional port and path, such as registry.example.com:5000/mirror" }}
{{- end }}
{{- end }}

{{- range .Values.watchNamespaces }}
{{- if or (gt (len .) 63) (not (regexMatch (printf "^%s$" $label) .)) }}
{{- fail (printf "watchNamespaces contains %q. Use namespace names such as team-a, or an empty list for the whole cluster" .) }}
{{- end }}
{{- end }}

{{- range .Values.imagePullSecrets }}
{{- if not (regexMatch (printf "^%s(\\.%s)*$" $label $label) .name) }}
{{- fail (printf "imagePullSecrets contains the name %q. Use the name of a Secret, such as registry-login" .name) }}
{{- end }}
{{- end }}

{{- range $prefix, $values := dict "" .Values "etcd." .Values.etcd "elasticsearch." .Values.elasticsearch "prometheus." .Values.prometheus }}
{{- range $field := list "commonLabels" "podLabels" }}
{{- range $name, $_ := index $values $field }}
{{- if regexMatch "^(app.kubernetes.io/(name|instance|managed-by|part-of|version)|helm.sh/chart)$" $name }}
{{- fail (printf "%s%s contains %s, which the chart sets itself. Remove it" $prefix $field $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $values.extraEnv }}
{{- if regexMatch "^(TRIAD_|POD_NAMESPACE$)" .name }}
{{- fail (printf "%sextraEnv contains %s, which the chart derives from other values. Remove it, and see docs/helm.md" $prefix .name) }}
{{- end }}
{{- end }}
{{- end }}

{{- with .Values.prometheus.flags }}
{{- $service := get . "kubelet-service" }}
{{- if not (regexMatch (printf "^(%s/%s)?$" $label $label) $service) }}
{{- fail (printf "prometheus.flags.kubelet-service is %q. Use a namespace and a name, such as kube-system/kubelet" $service) }}
{{- end }}
{{- if and $service (not (dig "kubelet-endpoints" true .)) (not (get . "kubelet-endpointslice")) }}
{{- fail "prometheus.flags.kubelet-service needs kubelet-endpoints or kubelet-endpointslice. Set one of them to true" }}
{{- end }}
{{- if and .namespaces (get . "deny-namespaces") }}
{{- fail "prometheus.flags has both namespaces and deny-namespaces. Remove one of them" }}
{{- end }}
{{- end }}
