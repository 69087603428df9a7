apiVersion: apps/v1
kind: Deployment
metadata:
  name: reports
  namespace: finance
spec:
  replicas: 3
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: reports
  template:
    metadata:
      labels:
        app: reports
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: reports
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 190M, --vm-hang, "0"]
