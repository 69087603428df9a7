apiVersion: v1
kind: Pod
metadata:
  name: batch
spec:
  tolerations:
    - {key: team, value: finance, effect: NoSchedule}
  containers:
    - name: batch
      image: nginx:1.30
      resources:
        requests:
          cpu: 600m
