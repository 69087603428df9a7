apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: forms
  namespace: blog
spec:
  parentRefs:
    - {name: web, namespace: default}
  hostnames:
    - forms.example.com
  rules:
    - backendRefs:
        - {name: forms, namespace: tools, port: 8080}
