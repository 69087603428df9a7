apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: blog
  namespace: blog
spec:
  ingressClassName: nginx
  tls:
    - hosts: [blog.example.com]
      secretName: blog-tls
  rules:
    - host: blog.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: blog
                port:
                  number: 80
          - path: /comments
            pathType: Prefix
            backend:
              service:
                name: comments
                port:
                  number: 8080
