# Creates the buckets that the demo's snapshots go to: operators never create one.
apiVersion: batch/v1
kind: Job
metadata:
  name: create-buckets
spec:
  backoffLimit: 10
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: create-buckets
          image: ghcr.io/triad-dev/triad:0.5.0
          imagePullPolicy: IfNotPresent
          command:
            - python3
            - -c
            - |
              import boto3
              s3 = boto3.client("s3", endpoint_url="http://s3:7070", region_name="us-east-1",
                                config=boto3.session.Config(s3={"addressing_style": "path"}))
              there = [bucket["Name"] for bucket in s3.list_buckets()["Buckets"]]
              for name in ("triad", "elasticsnapshots99"):
                  if name not in there:
                      s3.create_bucket(Bucket=name)
          env:
            - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
            - name: AWS_ACCESS_KEY_ID
              valueFrom: {secretKeyRef: {name: s3, key: access-key}}
            - name: AWS_SECRET_ACCESS_KEY
              valueFrom: {secretKeyRef: {name: s3, key: secret-key}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
