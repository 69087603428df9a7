apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: blog
  namespace: blog
spec:
  parentRefs:
    - name: web
      namespace: default
  hostnames:
    - blog.example.com
  rules:
    - backendRefs:
        - name: blog
          port: 80
