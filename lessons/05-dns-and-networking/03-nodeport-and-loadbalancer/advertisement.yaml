apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  name: local-network
  namespace: metallb-system
spec:
  ipAddressPools:
    - office
