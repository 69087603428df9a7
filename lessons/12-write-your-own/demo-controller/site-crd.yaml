apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sites.example.com   # PLURAL.GROUP
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Site
    plural: sites
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [image]
              properties:
                image:
                  type: string
                  description: The web server's image.
                size:
                  type: integer
                  description: The number of Pods.
                  minimum: 1
                  maximum: 5
                  default: 1
