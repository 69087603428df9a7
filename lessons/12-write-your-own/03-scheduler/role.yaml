apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: my-scheduler
rules:
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, watch]
  - apiGroups: ['']
    resources: [nodes]
    verbs: [list]
  - apiGroups: ['']
    resources: [pods/binding]
    verbs: [create]
