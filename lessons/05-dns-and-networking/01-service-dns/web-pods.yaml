apiVersion: v1
kind: Service
metadata:
  name: web-pods
spec:
  selector:
    app: web
  ports:
    - port: 80
