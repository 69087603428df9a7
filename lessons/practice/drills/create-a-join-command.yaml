minutes: 1
lesson: the-second-machine
bullets: [A4.3]
version: 1.37
random: by-purpose
vary:
  name: [join, add-node, new-worker]
host: control-plane
run:
  - ssh control-plane kubeadm token delete abcdef
title:
  en: Create a join command
  zh: 生成加入集群的命令
text:
  en: The cluster has no bootstrap token. Create one, and save the complete `kubeadm join` command for a new worker node in `/opt/answers/__name__.sh`.
  zh: 集群中没有启动引导令牌。请创建一个，并把供新工作节点使用的完整 `kubeadm join` 命令保存到 `/opt/answers/__name__.sh`。
wait: 6s
goals:
  - id: token
    points: 1
    cel: >-
      allSecrets.exists(s, s.type == "bootstrap.kubernetes.io/token" &&
      ["usage-bootstrap-authentication", "usage-bootstrap-signing"].all(k, k in s.data) &&
      machines["control-plane"].files["/opt/answers/__name__.sh"].contains(fromBase64(s.data["token-id"]) + "." + fromBase64(s.data["token-secret"])))
    en: '`/opt/answers/__name__.sh` has a token with which a node can join the cluster'
    zh: '`/opt/answers/__name__.sh` 中的令牌可以让节点加入集群'
  - id: command
    points: 1
    needs: [token]
    run: |
      hash=$(ssh control-plane cat /etc/kubernetes/pki/ca.crt | openssl x509 -pubkey -noout | openssl pkey -pubin -outform der | sha256sum | cut -d' ' -f1)
      echo wanted --discovery-token-ca-cert-hash: sha256:$hash
      echo wanted API server: $(ssh control-plane grep advertise-address= /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2)
      line=$(ssh control-plane cat /opt/answers/__name__.sh | grep -v '^#' | tr -d "\"'" | tr '\t\r\n=' '    ')
      part() { echo "$line" | grep -oE "$1" | head -1; }
      echo command: $(part 'kubeadm +[a-z]+')
      echo API server: $(part ' [a-z0-9.-]+:[0-9]{2,5}\b')
      echo --token: $(part ' --(discovery-)?token ' | grep -q . && echo present || echo absent)
      echo --control-plane: $(part ' --control-plane' | grep -q . && echo present || echo absent)
      echo --discovery-token-ca-cert-hash: $(part ' --discovery-token-ca-cert-hash +[a-z0-9:]+' | awk '{print $2}')
    values:
      command: 'kubeadm join'
      API server: '($wanted|control-plane):6443'
      '--token': 'present'
      '--control-plane': 'absent'
      '--discovery-token-ca-cert-hash': '$wanted'
    en: The command joins a worker node, with the API server's address and the hash of the cluster's certificate authority
    zh: 命令用于加入工作节点，其中有 API 服务器的地址和集群证书颁发机构的哈希值
explanation:
  en: '`kubeadm token create --print-join-command` creates a token and prints the whole command. The token is valid for 24 hours, unless you set `--ttl`.'
  zh: '`kubeadm token create --print-join-command` 会创建令牌并输出完整的命令。令牌的有效期默认为 24 小时，可以用 `--ttl` 修改。'
solutions:
  print:
    - kubeadm token create --print-join-command | tee /opt/answers/__name__.sh
  own-token:
    - kubeadm token create $(kubeadm token generate) --ttl=1h --print-join-command > /opt/answers/__name__.sh
wrong:
  only-the-token:
    points: 1
    run:
      - kubeadm token create > /opt/answers/__name__.sh
  other-address:
    points: 1
    run:
      - kubeadm token create --print-join-command | sed 's/join [^:]*/join localhost/' > /opt/answers/__name__.sh
undo:
  - rm /opt/answers/__name__.sh
