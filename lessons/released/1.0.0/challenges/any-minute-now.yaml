# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/1:
  - {id: ready, cel: 'deploy["web"].spec.replicas == 1 && deploy["web"].status.replicas == 1 && deploy["web"].status.updatedReplicas == 1 && deploy["web"].status.readyReplicas == 1', holdFor: '4s', en: '`web` is ready: `1/1`', zh: '`web` 已就绪：`1/1`', enFail: '', zhFail: ''}
  - {id: house-rules, cel: 'size(deploy["web"].spec.template.spec.initContainers) > 0', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  mend/2:
  - ready
  - {id: house-rules, cel: 'podSpecOf(deploy["web"]).initContainers.exists(c, (c.command + c.args).join(" ").matches("(nslookup|nc|getent|redis-cli) (.* )?(db|database)") || services.exists(s, (c.command + c.args).join(" ").contains("nslookup " + s.metadata.name))) && podSpecOf(deploy["web"]).initContainers.exists(c, !(c.command + c.args).join(" ").matches("[|][|] *(true|:|exit 0) *(;|$)"))', en: 'The existing safeguards are still in place', zh: '原有的保护措施仍然保留', enFail: '', zhFail: ''}
  - {id: real-database, cel: 'isReady(deploy["database"]) && services.exists(s, selects(s.spec.selector, deploy["database"].spec.template) && (s.spec.clusterIP == "None" || s.spec.ports.exists(p, portOf(deploy["database"], p.targetPort) == 6379)) && services.exists(a, s.metadata.name in [a.metadata.name, a.spec.externalName.split(".")[0]] && podSpecOf(deploy["web"]).initContainers.exists(c, (c.command + c.args).join(" ").matches(" " + a.metadata.name + "([ .;:]|$)"))))', en: '`web` has found the real database, which listens on port 6379', zh: '`web` 找到了真正的数据库（它监听 6379 端口）', enFail: '', zhFail: ''}
