apiVersion: v1
kind: Pod
metadata:
  name: orders
spec:
  containers:
    - name: database
      image: mysql:8.4
      env:
        - name: MYSQL_ROOT_PASSWORD
          value: practice
