apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
spec:
  replicas: 4
  selector:
    matchLabels:
      app: blog
  template:
    metadata:
      labels:
        app: blog
        team: news
    spec:
      containers:
        - name: nginx
          image: nginx:1.31
