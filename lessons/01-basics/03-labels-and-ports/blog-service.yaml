apiVersion: v1
kind: Service
metadata:
  name: blog
spec:
  type: ___
  selector:
    ___: ___
  ports:
    - port: 80
      targetPort: ___
      nodePort: ___
