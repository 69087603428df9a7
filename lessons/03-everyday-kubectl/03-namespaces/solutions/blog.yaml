apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
  namespace: marketing
spec:
  replicas: 2
  selector:
    matchLabels:
      app: blog
  template:
    metadata:
      labels:
        app: blog
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
---
apiVersion: v1
kind: Service
metadata:
  name: blog
  namespace: marketing
spec:
  selector:
    app: blog
  ports:
    - port: 80
