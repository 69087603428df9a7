# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  name: [join, add-node, new-worker]
wait: '6s'
editions:
  task/1:
  - {id: token, points: 1, cel: 'allSecrets.exists(s, s.type == "bootstrap.kubernetes.io/token" && machines["control-plane"].files["/opt/answers/__name__.sh"].contains(fromBase64(s.data["token-id"]) + "." + fromBase64(s.data["token-secret"])))', en: '`/opt/answers/__name__.sh` has a token that exists in the cluster', zh: '`/opt/answers/__name__.sh` 中的令牌存在于集群中'}
  - {id: command, points: 1, needs: [token], run: "hash=$(ssh control-plane cat /etc/kubernetes/pki/ca.crt | openssl x509 -pubkey -noout | openssl pkey -pubin -outform der | sha256sum | cut -d' ' -f1)\nssh control-plane cat /opt/answers/__name__.sh | tr '\\n' ' ' | grep 'kubeadm join.*:6443' | grep \"discovery-token-ca-cert-hash[= ]*sha256:$hash\"\n", en: 'The command has the API server''s address, and the hash of the cluster''s certificate authority', zh: '命令中有 API 服务器的地址和集群证书颁发机构的哈希值'}
  task/2:
  - {id: token, points: 1, cel: 'allSecrets.exists(s, s.type == "bootstrap.kubernetes.io/token" && ["usage-bootstrap-authentication", "usage-bootstrap-signing"].all(k, k in s.data) && machines["control-plane"].files["/opt/answers/__name__.sh"].contains(fromBase64(s.data["token-id"]) + "." + fromBase64(s.data["token-secret"])))', en: '`/opt/answers/__name__.sh` has a token with which a node can join the cluster', zh: '`/opt/answers/__name__.sh` 中的令牌可以让节点加入集群'}
  - {id: command, points: 1, needs: [token], run: "hash=$(ssh control-plane cat /etc/kubernetes/pki/ca.crt | openssl x509 -pubkey -noout | openssl pkey -pubin -outform der | sha256sum | cut -d' ' -f1)\naddress=$(ssh control-plane grep advertise-address= /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2)\nssh control-plane cat /opt/answers/__name__.sh | grep -v '^#' | tr -d \"\\\"'\" | tr '\\t\\r\\n' '   ' |\n  grep -E \"kubeadm +join.* ($address|control-plane):6443\\b\" | grep -E ' --(discovery-)?token[= ]' |\n  grep -v ' --control-plane' | grep -E \" --discovery-token-ca-cert-hash[= ]+sha256:$hash\\b\"\n", en: 'The command joins a worker node, with the API server''s address and the hash of the cluster''s certificate authority', zh: '命令用于加入工作节点，其中有 API 服务器的地址和集群证书颁发机构的哈希值'}
