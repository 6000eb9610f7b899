{{- range $key, $operator := include "triad.operators" . | fromYaml }}
{{- $values := index $.Values $key }}
{{- $selector := dict "matchLabels" (dict "app.kubernetes.io/name" $operator) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    app.kubernetes.io/name: {{ $operator }}
    {{- include "triad.labels" $ | nindent 4 }}
spec:
  replicas: {{ $values.replicas }}
  selector:
    {{- toYaml $selector | nindent 4 }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ $operator }}
        {{- include "triad.labels" $ | nindent 8 }}
      {{- with $.Values.podAnnotations }}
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
      {{- range $field := list "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
      {{- with index (hasKey $values $field | ternary $values $.Values) $field }}
      {{- toYaml (dict $field .) | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with (hasKey $values "topologySpreadConstraints" | ternary $values $.Values).topologySpreadConstraints }}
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
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: TRIAD_IMAGE
              value: {{ include "triad.image" $ | quote }}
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
{{- end }}
