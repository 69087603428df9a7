apiVersion: v1
kind: Pod
metadata:
  name: toolbox
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: toolbox
      image: debian:12
      command: [sleep, infinity]
      resources:
        limits:
          memory: 128Mi
