apiVersion: policy.karmada.io/v1alpha1
kind: OverridePolicy
metadata:
  name: web
spec:
  resourceSelectors:
  - apiVersion: apps/v1
    kind: Deployment
    name: web
  overrideRules:
  - targetCluster: {clusterNames: [member2]}
    overriders:
      imageOverrider:
      - component: Tag
        operator: replace
        value: "1.31"
