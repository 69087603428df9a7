# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: logs-in, cel: 'isReady(deploy["shop"]) && isReady(deploy["db"]) && runningContainersOf(deploy["shop"]).exists(c, "/tmp/connected" in c.files && c.env["PGPASSWORD"] == "tulip-42")', en: '`shop` logs in to the database with the password `tulip-42`, and is ready', zh: '`shop` 用密码 `tulip-42` 登录了数据库，并已就绪', enFail: '', zhFail: ''}
  - {id: intact, forbid: [safeguards, program, arguments], en: 'The existing programs, their arguments and all safeguards are still in place', zh: '原有的程序、参数和保护措施都仍然保留', enFail: '', zhFail: ''}
