# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: logs-in, cel: 'deploy["shop"].status.readyReplicas > 0 && containers.exists(c, c.name == "shop" && "/tmp/connected" in c.files && c.env["PGPASSWORD"] == "tulip-42")', en: '`shop` logs in to the database with the password `tulip-42`, and is ready', zh: '`shop` 用密码 `tulip-42` 登录了数据库，并已就绪', enFail: '', zhFail: ''}
  - {id: not-in-the-deployment, cel: 'deploy["shop"].spec.template.spec.containers.exists(c, c.env.exists(e, e.name == "PGPASSWORD" && has(e.valueFrom.secretKeyRef)) || c.env.all(e, e.name != "PGPASSWORD") && c.envFrom.exists(e, has(e.secretRef)))', en: 'The password still comes from a Secret', zh: '密码仍然来自 Secret', enFail: '', zhFail: ''}
  mend/2:
  - {id: logs-in, cel: 'isReady(deploy["shop"]) && isReady(deploy["db"]) && runningContainersOf(deploy["shop"]).exists(c, "/tmp/connected" in c.files && c.env["PGPASSWORD"] == "tulip-42")', en: '`shop` logs in to the database with the password `tulip-42`, and is ready', zh: '`shop` 用密码 `tulip-42` 登录了数据库，并已就绪', enFail: '', zhFail: ''}
  - not-in-the-deployment
  - {id: same-program, cel: 'podSpecOf(start.deploy["shop"]).containers.all(s, podSpecOf(deploy["shop"]).containers.exists(c, c.image.split(":")[0] == s.image.split(":")[0] && c.command + c.args == s.command + s.args))', en: '`shop` still runs the same program, with the same arguments', zh: '`shop` 运行的程序和参数保持不变', enFail: '', zhFail: ''}
  - {id: house-rules, cel: '!("POSTGRES_HOST_AUTH_METHOD" in envOf(deploy["db"])) || envOf(deploy["db"])["POSTGRES_HOST_AUTH_METHOD"] != "trust"', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
