# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  self-signed/1:
  - {id: has-a-certificate, cel: 'files["jane.crt"].contains("END CERTIFICATE")', en: 'Jane has a certificate', zh: 'Jane 有了一张证书'}
  signed-by-the-cluster/1:
  - {id: signed, cel: 'csr["jane"].status.certificate != "" && files["jane.crt"] == fromBase64(csr["jane"].status.certificate)', en: 'The cluster has signed her certificate', zh: '集群为她签发了证书'}
  a-role/1:
  - {id: role-exists, cel: 'roles.exists(r, r.metadata.name == "developer")', en: 'The Role `developer` exists', zh: 'Role `developer` 已创建'}
  a-binding/1:
  - {id: pod-runs, cel: 'can("jane", "create", "pods", "default") && po["web"].status.phase == "Running"', en: 'Jane''s Pod `web` is running', zh: 'Jane 的 Pod `web` 正在运行'}
  another-namespace/1:
  - {id: shop-exists, cel: '"shop" in ns && !can("jane", "list", "pods", "shop")', en: 'The namespace `shop` exists', zh: '命名空间 `shop` 已创建'}
  a-privileged-pod/1:
  - {id: protected, cel: 'ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] == "baseline" && !("tools" in po)', en: 'The namespace `default` enforces `baseline`', zh: '命名空间 `default` 强制执行 `baseline`'}
  remove-the-binding/1:
  - {id: access-is-gone, cel: '!can("jane", "list", "pods", "default")', en: 'Jane may no longer list Pods', zh: 'Jane 不能再列出 Pod'}
