apiVersion: v1
kind: ServiceAccount
metadata:
  name: my-scheduler
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: my-scheduler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: my-scheduler
subjects:
  - kind: ServiceAccount
    name: my-scheduler
    namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-scheduler
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: my-scheduler}
  template:
    metadata:
      labels: {app: my-scheduler}
    spec:
      serviceAccountName: my-scheduler
      terminationGracePeriodSeconds: 1
      containers:
        - name: scheduler
          image: node:22-alpine
          command: [node, /app/scheduler.mjs]
          env:
            - name: SECRETS
              value: /var/run/secrets/kubernetes.io
            - name: TOKEN_FILE
              value: $(SECRETS)/serviceaccount/token
            # Makes fetch trust the API server.
            - name: NODE_EXTRA_CA_CERTS
              value: $(SECRETS)/serviceaccount/ca.crt
          volumeMounts:
            - {name: code, mountPath: /app}
      volumes:
        - name: code
          configMap: {name: my-scheduler}
