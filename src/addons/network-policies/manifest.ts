/**
 * The manifest of kube-network-policies, written after
 * github.com/kubernetes-sigs/kube-network-policies install.yaml, v0.9.1. It omits the node settings
 * for its packet queue.
 */
const name = 'kube-network-policies';

export const networkPoliciesManifest = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${name}
rules:
- apiGroups: [""]
  resources: [pods, namespaces]
  verbs: [list, watch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${name}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${name}
subjects:
- kind: ServiceAccount
  name: ${name}
  namespace: kube-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app: ${name}
    k8s-app: ${name}
    tier: node
  name: ${name}
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
        k8s-app: ${name}
        tier: node
    spec:
      containers:
      - args:
        - /bin/netpol
        - --hostname-override=$(MY_NODE_NAME)
        - --v=2
        env:
        - name: MY_NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        image: registry.k8s.io/networking/${name}:v0.9.1
        name: ${name}
        resources:
          requests:
            cpu: 100m
            memory: 50Mi
        securityContext:
          capabilities:
            add: [NET_ADMIN]
          privileged: true
      hostNetwork: true
      nodeSelector:
        kubernetes.io/os: linux
      serviceAccountName: ${name}
      tolerations:
      - effect: NoSchedule
        operator: Exists
`;

export const isManifestUrl = (url: string): boolean =>
  /^https:\/\/raw\.githubusercontent\.com\/kubernetes-sigs\/kube-network-policies\/(refs\/heads\/)?(main|v[\d.]+)\/install\.yaml$/.test(
    url,
  );
