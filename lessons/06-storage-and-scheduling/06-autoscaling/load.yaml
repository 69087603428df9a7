apiVersion: v1
kind: Pod
metadata:
  name: load
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: load
      image: busybox:1.36
      command: [sh, -c, 'while sleep 0.2; do wget -qO- web; done']
