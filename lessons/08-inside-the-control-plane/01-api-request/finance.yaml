apiVersion: v1
kind: Namespace
metadata:
  name: finance
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: developer
  namespace: finance
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, create, patch, delete]
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: memory
  namespace: finance
spec:
  hard: {requests.memory: 512Mi}
