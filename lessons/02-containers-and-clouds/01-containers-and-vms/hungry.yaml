apiVersion: v1
kind: Pod
metadata:
  name: hungry
spec:
  restartPolicy: Never
  containers:
    - name: hungry
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 200M]
      resources:
        limits:
          memory: 100Mi
