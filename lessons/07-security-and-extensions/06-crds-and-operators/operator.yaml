apiVersion: v1
kind: ServiceAccount
metadata:
  name: site-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: site-operator
rules:
  - apiGroups: [example.com]
    resources: [sites]
    verbs: [list]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: site-operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: site-operator}
subjects:
  - {kind: ServiceAccount, name: site-operator, namespace: default}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site-operator
spec:
  selector:
    matchLabels: {app: site-operator}
  template:
    metadata:
      labels: {app: site-operator}
    spec:
      serviceAccountName: site-operator
      terminationGracePeriodSeconds: 1
      containers:
        - name: operator
          image: alpine/kubectl:1.37.4
          command: [sh, -c]
          args:
            - |
              while true; do
                kubectl get sites --no-headers \
                  -o custom-columns=N:.metadata.name,U:.metadata.uid,I:.spec.image,S:.spec.size |
                while read name uid image size; do
                  echo "
                  apiVersion: apps/v1
                  kind: Deployment
                  metadata:
                    name: $name
                    ownerReferences:
                      - {apiVersion: example.com/v1, kind: Site, name: $name, uid: $uid, controller: true}
                  spec:
                    replicas: $size
                    selector: {matchLabels: {site: $name}}
                    template:
                      metadata: {labels: {site: $name}}
                      spec: {containers: [{name: web, image: '$image'}]}
                  " | kubectl apply -f -
                done
                sleep 5
              done
