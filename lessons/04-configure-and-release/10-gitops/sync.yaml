apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: shop
spec:
  url: https://git.example.com/team/shop.git
  ref:
    branch: main
  interval: 10s
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: shop
spec:
  sourceRef:
    kind: GitRepository
    name: shop
  path: ./apps
  targetNamespace: default
  interval: 20s
  prune: false
