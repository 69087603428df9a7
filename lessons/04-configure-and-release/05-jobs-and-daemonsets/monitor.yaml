apiVersion: apps/v1
kind: Deployment
metadata:
  name: monitor
spec:
  replicas: 3
  selector:
    matchLabels:
      app: monitor
  template:
    metadata:
      labels:
        app: monitor
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: monitor
          image: busybox:1.36
          command: [sleep, infinity]
