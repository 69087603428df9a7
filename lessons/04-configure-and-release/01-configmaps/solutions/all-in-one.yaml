apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
spec:
  replicas: 1
  selector:
    matchLabels:
      app: blog
  template:
    metadata:
      labels:
        app: blog
    spec:
      containers:
        - name: blog
          image: nginx:1.30
          envFrom:
            - configMapRef:
                name: blog
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html/index.html
              subPath: index.html
      volumes:
        - name: page
          configMap:
            name: blog-page
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: blog
data:
  LANGUAGE: fr
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: blog-page
data:
  index.html: |
    <h1>Bienvenue sur le blog</h1>
