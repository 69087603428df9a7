apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
      env: prod
  template:
    metadata:
      labels:
        app: shop
        env: prod
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: preview
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
      env: test
  template:
    metadata:
      labels:
        app: shop
        env: test
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
spec:
  replicas: 1
  selector:
    matchLabels:
      app: blog
      env: prod
  template:
    metadata:
      labels:
        app: blog
        env: prod
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
