apiVersion: v1
kind: Binding
metadata:
  name: manual
target:
  kind: Node
  name: NODE
