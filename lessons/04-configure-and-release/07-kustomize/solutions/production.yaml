resources:
  - ../base
namespace: production
images:
  - name: nginx
    newTag: "1.31"
configMapGenerator:
  - name: settings
    behavior: merge
    literals: [CURRENCY=USD]
patches:
  - path: replicas.yaml
