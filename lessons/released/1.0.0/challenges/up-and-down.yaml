# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: runs, cel: 'deploy["db"].spec.template.spec.containers.exists(c, c.image.matches("^(.*/)?postgres(:.*)?$")) && deploy["db"].spec.replicas == 1 && deploy["db"].status.replicas == 1 && deploy["db"].status.updatedReplicas == 1 && deploy["db"].status.readyReplicas == 1', holdFor: '4s', en: '`db` runs postgres, and is ready: `1/1`', zh: '`db` 运行 postgres 并已就绪：`1/1`', enFail: '', zhFail: ''}
  mend/2:
  - runs
  - {id: same-program, cel: 'podSpecOf(start.deploy["db"]).containers.all(s, podSpecOf(deploy["db"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`db` still runs the same program, with the same arguments', zh: '`db` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
  - {id: house-rules, cel: '!("POSTGRES_HOST_AUTH_METHOD" in envOf(deploy["db"])) || envOf(deploy["db"])["POSTGRES_HOST_AUTH_METHOD"] != "trust"', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
