# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: runs, cel: 'deploy["report"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?stress(:.*)?$")) && deploy["report"].spec.replicas == 1 && deploy["report"].status.replicas == 1 && deploy["report"].status.updatedReplicas == 1 && deploy["report"].status.readyReplicas == 1', holdFor: '4s', en: '`report` runs stress, and is ready: `1/1`', zh: '`report` 运行 stress 并已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: house-rules, cel: 'deploy["report"].spec.template.spec.containers.all(c, "memory" in c.resources.limits)', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  mend/2:
  - runs
  - {id: house-rules, cel: 'podSpecOf(deploy["report"]).containers.all(c, "memory" in c.resources.limits && c.resources.limits["memory"] != "0" && quantity(c.resources.limits["memory"]).isLessThan(quantity(no["worker-1"].status.capacity["memory"])))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: same-program, cel: 'podSpecOf(start.deploy["report"]).containers.all(s, podSpecOf(deploy["report"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`report` still runs the same program, with the same arguments', zh: '`report` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
  - {id: matches-template, cel: '!isReady(deploy["report"]) || podsOf(deploy["report"]).all(p, podSpecOf(deploy["report"]).containers.all(c, containerOf(p, c.name).image == c.image && [containerOf(p, c.name).resources].all(r, c.resources.limits.all(k, r.limits[k] == c.resources.limits[k]) && c.resources.requests.all(k, r.requests[k] == c.resources.requests[k]) && (size(limitranges) > 0 || r.requests.all(k, k in c.resources.requests || k in c.resources.limits)))))', en: 'The Pods of `report` were not changed by hand, so new Pods will behave the same', zh: '`report` 的 Pod 没有被手动修改，新建的 Pod 也会有同样的表现', enFail: '', zhFail: ''}
