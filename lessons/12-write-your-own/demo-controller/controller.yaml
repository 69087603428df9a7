apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: site-controller
rules:
  - apiGroups: [example.com]
    resources: [sites]
    verbs: [get, watch]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [create, patch, watch]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: site-controller
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: site-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: site-controller
subjects:
  - kind: ServiceAccount
    name: site-controller
    namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site-controller
spec:
  replicas: 0
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: site-controller}
  template:
    metadata:
      labels: {app: site-controller}
    spec:
      serviceAccountName: site-controller
      terminationGracePeriodSeconds: 1
      containers:
        - name: controller
          image: node:22-alpine
          command: [node, /app/controller.mjs]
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
          configMap: {name: site-controller}
