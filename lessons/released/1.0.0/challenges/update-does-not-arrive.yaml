# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
editions:
  mend/1:
  - {id: updated, cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31" && deploy["web"].status.observedGeneration == deploy["web"].metadata.generation && deploy["web"].status.replicas == 2 && deploy["web"].status.updatedReplicas == 2 && deploy["web"].status.readyReplicas == 2', en: 'Both Pods of `web` run `nginx:1.31`', zh: '`web` 的两个 Pod 都运行 `nginx:1.31`', enFail: '', zhFail: ''}
  - {id: house-rules, cel: 'ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] in ["baseline", "restricted"]', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  mend/2:
  - updated
  - {id: house-rules, cel: 'ns["default"].metadata.labels["pod-security.kubernetes.io/enforce"] in ["baseline", "restricted"] && podsOf(deploy["web"]).all(p, !("NET_ADMIN" in securityContextOf(p).capabilities.add))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: same-program, cel: 'podSpecOf(start.deploy["web"]).containers.all(s, podSpecOf(deploy["web"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`web` still runs the same program, with the same arguments', zh: '`web` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
