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
      targetPort: 80
      nodePort: 30081
