apiVersion: example.com/v1
kind: Backup
metadata:
  name: nightly
spec:
  database: orders
  keepDays: 7
