format: 1
id: rbac-demo
kind: demo
minutes: 10
topic: security
difficulty: intermediate
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  files: [csr.yaml]
  run:
    - 'openssl genrsa -out jane.key 2048'
    - 'openssl req -new -key jane.key -out jane.csr -subj /CN=jane'
    - 'touch jane.crt'
    - 'kubectl config set-credentials jane --client-key=jane.key --client-certificate=jane.crt'
    - 'kubectl config set-context jane --cluster=kubernetes --user=jane'
    - 'sed "s|REQUEST|$(base64 -w0 jane.csr)|" csr.yaml | kubectl apply -f -'
  until: '"jane" in csr'
steps:
  - id: self-signed
    subject: {show: trust, files: [jane.key, jane.crt], path: request, fields: [issuer, authorization], numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: has-a-certificate, cel: 'files["jane.crt"].contains("END CERTIFICATE")'}
    wait: 2s
  - id: signed-by-the-cluster
    subject: {show: trust, files: [jane.key, jane.crt], path: request, fields: [issuer, authorization], numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: signed, cel: 'csr["jane"].status.certificate != "" && files["jane.crt"] == fromBase64(csr["jane"].status.certificate)'}
    wait: 2s
  - id: a-role
    subject: {show: permissions, of: role/developer, user: jane, numbers: []}
    diagram: {show: api-request}
    predict:
      id: is-a-role-enough
      done: 'roles.exists(r, r.metadata.name == "developer")'
      options:
        everyone: 'can("omar", "list", "pods", "default")'
        only-jane: 'can("jane", "list", "pods", "default") && !can("omar", "list", "pods", "default")'
        nobody: '!can("jane", "list", "pods", "default") && !can("omar", "list", "pods", "default")'
      answer: nobody
    goals:
      - {id: role-exists, outline: role/developer, cel: 'roles.exists(r, r.metadata.name == "developer")'}
    wait: 2s
  - id: a-binding
    subject: {show: permissions, of: [role/developer, pod/web], user: jane, numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: pod-runs, outline: rolebinding/jane, cel: 'can("jane", "create", "pods", "default") && po["web"].status.phase == "Running"'}
    wait: 10s
  - id: another-namespace
    subject: {show: permissions, of: [ns/default, ns/shop], user: jane, numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: shop-exists, cel: '"shop" in ns && !can("jane", "list", "pods", "shop")'}
    wait: 2s
  - id: a-privileged-pod
    subject: {show: permissions, of: ns/default, user: jane, numbers: []}
    diagram: {show: api-request}
    goals:
      - {id: protected, cel: 'ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] == "baseline" && !("tools" in po)'}
    wait: 2s
  - id: remove-the-binding
    subject: {show: permissions, of: [rolebinding/jane, pod/web], user: jane, numbers: []}
    diagram: {show: api-request}
    predict:
      id: what-jane-loses
      done: 'size(rolebindings) == 0'
      after: 3s
      options:
        later: 'can("jane", "list", "pods", "default")'
        access: '!can("jane", "list", "pods", "default") && "web" in po && po["web"].status.phase == "Running"'
        access-and-pod: '!can("jane", "list", "pods", "default") && !("web" in po)'
      answer: access
    goals:
      - {id: access-is-gone, cel: '!can("jane", "list", "pods", "default")'}
    wait: 5s
solutions:
  shown:
    self-signed: ['openssl req -x509 -new -key jane.key -out jane.crt -subj /CN=jane', 'kubectl get pods --context=jane']
    signed-by-the-cluster:
      - 'kubectl certificate approve jane'
      - {wait: 1s}
      - "kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt"
      - 'kubectl get pods --context=jane'
    a-role: ['kubectl create role developer --verb=get,list,create --resource=pods', 'kubectl get pods --context=jane']
    a-binding: ['kubectl create rolebinding jane --role=developer --user=jane', 'kubectl run web --image=nginx:1.30 --context=jane']
    another-namespace: ['kubectl create namespace shop', 'kubectl get pods --context=jane -n shop']
    a-privileged-pod: ['kubectl label namespace default pod-security.kubernetes.io/enforce=baseline', 'kubectl run tools --image=busybox --privileged --context=jane']
    remove-the-binding: ['kubectl delete rolebinding jane', 'kubectl get pods --context=jane']
