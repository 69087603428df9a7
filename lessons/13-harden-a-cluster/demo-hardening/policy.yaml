apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: no-secrets
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  matchConditions:
    - {name: by-ci, expression: "request.userInfo.username == 'ci'"}
  validations:
    - message: ci may not mount Secrets
      expression: '!has(object.spec.volumes) || object.spec.volumes.all(v, !has(v.secret))'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: no-secrets
spec:
  policyName: no-secrets
  validationActions: [Deny]
