apiVersion: v1
kind: Pod
metadata:
  name: frontend
  labels:
    app: frontend
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: frontend
      image: nicolaka/netshoot
      command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: guest
  labels:
    app: guest
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: guest
      image: nicolaka/netshoot
      command: [sleep, infinity]
