apiVersion: v1
kind: Namespace
metadata:
  name: finance
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: finance
  namespace: finance
spec:
  hard:
    requests.cpu: 600m
    requests.memory: 768Mi
    limits.memory: 768Mi
