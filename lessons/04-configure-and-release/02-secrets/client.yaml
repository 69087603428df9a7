apiVersion: v1
kind: Secret
metadata:
  name: api
data:
  token: open-sesame
---
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: busybox:1.36
      command: [sleep, infinity]
      volumeMounts:
        - name: token
          mountPath: /etc/api
  volumes:
    - name: token
      secret:
        secretName: api
