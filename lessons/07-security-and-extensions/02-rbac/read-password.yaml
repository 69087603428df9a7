apiVersion: v1
kind: Pod
metadata:
  name: read-password
spec:
  restartPolicy: Never
  containers:
    - name: print
      image: busybox:1.36
      command: [printenv, PASSWORD]
      env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef: {name: db, key: password}
