{{- range $key, $operator := include "triad.operators" . | fromYaml }}
{{- /* A value under the operator's key replaces the shared one. */}}
{{- $values := deepCopy $.Values }}
{{- range $name, $value := index $.Values $key }}
{{- $_ := set $values $name $value }}
{{- end }}
{{- $labels := set (include "triad.labels" $ | fromYaml) "app.kubernetes.io/name" $operator }}
{{- $selector := dict "matchLabels" (dict "app.kubernetes.io/name" $operator) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- toYaml $labels | nindent 4 }}
  {{- with $values.deploymentAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ $values.replicas }}
  {{- if not (kindIs "invalid" $values.revisionHistoryLimit) }}
  revisionHistoryLimit: {{ int $values.revisionHistoryLimit }}
  {{- end }}
  {{- with $values.strategy }}
  strategy:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    {{- toYaml $selector | nindent 4 }}
  template:
    metadata:
      labels:
        {{- mergeOverwrite (deepCopy $labels) ($values.podLabels | default dict) | toYaml | nindent 8 }}
      {{- with $values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ $operator }}
      {{- with $.Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $.Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- range $field := list "nodeSelector" "tolerations" "affinity" "priorityClassName" "dnsConfig" "hostAliases" }}
      {{- with index $values $field }}
      {{- toYaml (dict $field .) | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with $values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        {{- set (deepCopy .) "labelSelector" (.labelSelector | default $selector) | list | toYaml | nindent 8 }}
        {{- end }}
      {{- end }}
      containers:
        - name: operator
          image: {{ include "triad.image" $ | quote }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          args:
            - {{ replace "-" "_" $operator }}
            - run
            {{- with $.Values.watchNamespaces }}
            - --namespace={{ join "," . }}
            {{- else }}
            - --all-namespaces
            {{- end }}
            - --leader-elect
            {{- with $values.logLevel }}
            - --log-level={{ . }}
            {{- end }}
            {{- with $values.logFormat }}
            - --log-format={{ . }}
            {{- end }}
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: TRIAD_IMAGE
              value: {{ include "triad.image" $ | quote }}
            {{- with include "triad.monitoringLabels" $ | fromYaml }}
            {{- $pairs := list }}
            {{- range $label, $value := . }}
            {{- $pairs = append $pairs (printf "%s=%v" $label $value) }}
            {{- end }}
            - name: TRIAD_MONITOR_LABELS
              value: {{ join "," $pairs | quote }}
            {{- end }}
            {{- if eq $operator (include "triad.monitoringOperator" $) }}
            - name: TRIAD_MONITORING_CONFIGMAP
              value: {{ include "triad.monitoringName" $ | quote }}
            {{- end }}
            {{- with $.Values.registryMirror }}
            - name: TRIAD_REGISTRY_MIRROR
              value: {{ quote . }}
            {{- end }}
            {{- if and $.Values.imagePullSecrets $.Values.imagePullSecretsForWorkloads }}
            {{- $names := list }}
            {{- range $.Values.imagePullSecrets }}
            {{- $names = append $names .name }}
            {{- end }}
            - name: TRIAD_IMAGE_PULL_SECRETS
              value: {{ join "," $names | quote }}
            {{- end }}
            {{- if kindIs "bool" $.Values.assignedUIDs }}
            - name: TRIAD_ASSIGNED_UIDS
              value: {{ $.Values.assignedUIDs | quote }}
            {{- end }}
            {{- if not $.Values.crds.install }}
            - name: TRIAD_INSTALL_CRDS
              value: "false"
            {{- end }}
            {{- /* Variables instead of arguments, so that `why` in the pod has the same settings. */}}
            {{- range $flag, $value := $values.flags }}
            - name: TRIAD_{{ $flag | upper | replace "-" "_" }}
              value: {{ kindIs "slice" $value | ternary (join "," $value) (kindIs "string" $value | ternary $value (toJson $value)) | quote }}
            {{- end }}
            {{- with $values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: metrics
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 2
          {{- with $values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- $security := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
          securityContext:
            {{- mergeOverwrite $security ($values.containerSecurityContext | default dict) | toYaml | nindent 12 }}
{{- if ($values.podDisruptionBudget).enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    {{- toYaml $selector | nindent 4 }}
{{- end }}
{{- end }}
