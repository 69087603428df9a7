# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  name: [lab, demo, staging, training]
wait: '6s'
editions:
  task/1:
  - {id: works, points: 1, run: 'kubectl --kubeconfig ~/__name__.conf auth can-i ''*'' ''*''', en: 'With `--kubeconfig ~/__name__.conf`, kubectl may do everything in the cluster', zh: '使用 `--kubeconfig ~/__name__.conf` 时，kubectl 在集群中拥有全部权限'}
