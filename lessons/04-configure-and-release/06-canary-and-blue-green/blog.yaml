apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog-v1
spec:
  replicas: 5
  selector:
    matchLabels:
      app: blog
      version: v1
  template:
    metadata:
      labels:
        app: blog
        version: v1
    spec:
      containers:
        - name: blog
          image: gcr.io/google-samples/hello-app:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: blog
spec:
  type: NodePort
  selector:
    app: blog
    version: v1
  ports:
    - port: 80
      targetPort: 8080
      nodePort: 30081
