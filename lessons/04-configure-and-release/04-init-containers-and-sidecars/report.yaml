apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 2
  volumes:
    - name: logs
      emptyDir: {}
  containers:
    - name: report
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          echo started >> /logs/report.log
          sleep 5
          echo finished >> /logs/report.log
      volumeMounts:
        - name: logs
          mountPath: /logs
    - name: logs
      image: busybox:1.36
      command: [tail, -F, /logs/report.log]
      volumeMounts:
        - name: logs
          mountPath: /logs
