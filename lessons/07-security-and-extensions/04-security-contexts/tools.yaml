apiVersion: apps/v1
kind: Deployment
metadata:
  name: tools
spec:
  selector:
    matchLabels: {app: tools}
  template:
    metadata:
      labels: {app: tools}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: tools
          image: busybox:1.36
          command: [sleep, infinity]
