resources:
  - ../base
namespace: staging
images:
  - name: nginx
    newTag: "1.31"
configMapGenerator:
  - name: settings
    behavior: merge
    literals: [GREETING=test]
