apiVersion: batch/v1
kind: Job
metadata:
  name: resize
spec:
  completions: 4
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: resize
          image: busybox:1.36
          command: [sh, -c, 'sleep 4; echo resized 100 photos']
