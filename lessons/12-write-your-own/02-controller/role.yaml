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
    verbs: [create, patch]
