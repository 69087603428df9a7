apiVersion: v1
kind: ServiceAccount
metadata:
  name: monitor
  namespace: shop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: monitor
  namespace: shop
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list]
  - apiGroups: [""]
    resources: [pods, pods/log]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: monitor
  namespace: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: monitor
subjects:
  - {kind: ServiceAccount, name: monitor, namespace: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: monitor
  namespace: shop
spec:
  selector:
    matchLabels: {app: monitor}
  template:
    metadata:
      labels: {app: monitor}
    spec:
      serviceAccountName: monitor
      terminationGracePeriodSeconds: 1
      containers:
        - name: monitor
          image: alpine/kubectl:1.37.4
          command: [sh, -c]
          args:
            - while true; do kubectl get deployments; sleep 30; done
