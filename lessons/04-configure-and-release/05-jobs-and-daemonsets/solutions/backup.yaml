apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  schedule: '30 2 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: backup
              image: busybox:1.36
              command: [echo, saved]
