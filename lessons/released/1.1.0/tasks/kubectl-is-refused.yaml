# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  flag: [{right: authorization-mode, typo: authorisation-mode, value: 'Node,RBAC'}, {right: enable-admission-plugins, typo: enabled-admission-plugins, value: NodeRestriction}, {right: service-cluster-ip-range, typo: service-clusterip-range, value: '10.96.0.0/12'}]
  log: [apiserver, crash, outage]
repair: true
editions:
  task/3:
  - {id: log, about: evidence, points: 2, cel: 'machines["control-plane"].files["/opt/answers/__log__.log"].contains("unknown flag: --__flag.typo__")', en: '`/opt/answers/__log__.log` has the error `unknown flag: --__flag.typo__`', zh: '`/opt/answers/__log__.log` 中有错误 `unknown flag: --__flag.typo__`'}
  - {id: ready, points: 3, run: 'kubectl get --raw /readyz --request-timeout=5s', prints: '^ok$', en: 'The API server is ready', zh: 'API 服务器已就绪'}
  - {id: corrected, about: side-effects, points: 1, needs: [ready], cel: 'sorted(commandOf(fromYaml(machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"])[0]) .join("=").split("=--").filter(flag, !flag.matches("^(etcd-servers|v)="))) == sorted(commandOf(fromYaml(start.machines["control-plane"].files["/etc/kubernetes/manifests/kube-apiserver.yaml"])[0]) .join("=").replace("--__flag.typo__=", "--__flag.right__=").split("=--").filter(flag, !flag.matches("^(etcd-servers|v)=")))', en: 'The API server has the flag `--__flag.right__=__flag.value__`, and no other setting was added, changed or removed, except the address of etcd', zh: 'API 服务器带有参数 `--__flag.right__=__flag.value__`；除 etcd 的地址外，没有增加、修改或删除其他设置'}
