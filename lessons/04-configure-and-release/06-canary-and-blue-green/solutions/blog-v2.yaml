apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog-v2
spec:
  replicas: 1
  selector:
    matchLabels:
      app: blog
      version: v2
  template:
    metadata:
      labels:
        app: blog
        version: v2
    spec:
      containers:
        - name: blog
          image: gcr.io/google-samples/hello-app:2.0
