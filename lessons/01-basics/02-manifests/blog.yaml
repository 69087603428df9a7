apiVersion: apps/v1
kind: ___
metadata:
  name: ___
spec:
  ___: ___
  selector:
    matchLabels:
      app: blog
  template:
    metadata:
      labels:
        app: blog
    spec:
      containers:
        - name: server
          image: ___
