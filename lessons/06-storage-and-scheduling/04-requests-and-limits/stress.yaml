apiVersion: v1
kind: Pod
metadata:
  name: cpu-test
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: stress
      image: polinux/stress
      command: [stress, --cpu, "1"]
      resources:
        limits:
          cpu: 200m
---
apiVersion: v1
kind: Pod
metadata:
  name: memory-test
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: stress
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 250M]
      resources:
        limits:
          memory: 100Mi
