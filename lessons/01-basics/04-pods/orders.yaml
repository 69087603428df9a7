apiVersion: v1
kind: Pod
metadata:
  name: orders
spec:
  containers:
    - name: database
      image: mysgl:8.4
