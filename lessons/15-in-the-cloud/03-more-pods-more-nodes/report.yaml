apiVersion: apps/v1
kind: Deployment
metadata:
  name: report
spec:
  replicas: 4
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: report
  template:
    metadata:
      labels:
        app: report
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: report
          image: polinux/stress
          command: [stress, --cpu, "2"]
          resources:
            requests:
              cpu: 100m
