resources:
  - deployment.yaml
  - service.yaml
configMapGenerator:
  - name: settings
    literals:
      - GREETING=hello
      - CURRENCY=EUR
