# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: ready, cel: 'deploy["shop"].spec.replicas == 1 && deploy["shop"].status.replicas == 1 && deploy["shop"].status.updatedReplicas == 1 && deploy["shop"].status.readyReplicas == 1', holdFor: '4s', en: '`shop` has one Pod, and it is ready', zh: '`shop` 有一个 Pod，并且已就绪', enFail: '', zhFail: ''}
  - {id: nothing-removed, about: side-effects, cel: 'podSpecOf(deploy["shop"]).containers.exists(c, c.image.split(":")[0] == "nginx" && size(c.command + c.args) == 0) && podSpecOf(deploy["shop"]).containers.exists(c, c.image.split(":")[0] == "redis" && [(c.command + c.args).join(" ")].all(line, line.matches("^-|^[^ ]*[.]conf|redis-server") && !line.matches("(?i:appendonly .?no)") && (line.matches("--appendonly .?(?i:true|yes)") || configmaps.exists(m, m.data.exists(k, line.contains(k) && "appendonly yes" in lines(m.data[k]))))))', en: 'No part of the shop is removed, and no setting is turned off', zh: '商店的各个部分和各项设置都还在', enFail: '', zhFail: ''}
