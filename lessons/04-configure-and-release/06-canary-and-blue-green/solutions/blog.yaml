apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog-v1
spec:
  replicas: 4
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
---
apiVersion: v1
kind: Service
metadata:
  name: blog
spec:
  type: NodePort
  selector:
    app: blog
  ports:
    - port: 80
      targetPort: 8080
      nodePort: 30081
