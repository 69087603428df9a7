apiVersion: v1
kind: Pod
metadata:
  name: big
spec:
  schedulerName: my-scheduler
  containers:
    - name: nginx
      image: nginx:1.30
      resources:
        requests: {cpu: 16}
