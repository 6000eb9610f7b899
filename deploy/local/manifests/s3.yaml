# An S3 server for snapshots: http://s3.kube-system.svc:7070, path-style, region us-east-1.
# The credentials are in the Secret. The data is deleted with the cluster.
apiVersion: v1
kind: Secret
metadata: {name: s3, namespace: kube-system}
stringData: {access-key: triad-local, secret-key: triad-local-secret}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: s3, namespace: kube-system}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 10Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: s3
  namespace: kube-system
  labels: {app: s3}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: s3}
  template:
    metadata:
      labels: {app: s3}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      nodeSelector: {}
      tolerations: []
      containers:
      - name: s3
        image: ghcr.io/versity/versitygw:v1.8.0
        imagePullPolicy: IfNotPresent
        args: ["--port", ":7070", "--health", "/health", "posix", "/data"]
        env:
        - name: ROOT_ACCESS_KEY
          valueFrom: {secretKeyRef: {name: s3, key: access-key}}
        - name: ROOT_SECRET_KEY
          valueFrom: {secretKeyRef: {name: s3, key: secret-key}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        ports:
        - {name: s3, containerPort: 7070}
        readinessProbe:
          httpGet: {path: /health, port: s3}
          periodSeconds: 1
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: s3}
---
apiVersion: v1
kind: Service
metadata: {name: s3, namespace: kube-system}
spec:
  selector: {app: s3}
  ports:
  - {name: s3, port: 7070, targetPort: s3}
