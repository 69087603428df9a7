apiVersion: v1
kind: Pod
metadata:
  name: spy
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: spy
      image: busybox:1.36
      command: [sh, -c, 'cat /secret/password; echo; sleep infinity']
      volumeMounts:
        - {name: secret, mountPath: /secret}
  volumes:
    - name: secret
      secret: {secretName: db}
