apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata:
  name: from-blog
  namespace: tools
spec:
  from:
    - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: blog}
  to:
    - {group: '', kind: Service, name: forms}
