# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  ns: [library, campus, clinic]
  app: [notices, lobby, kiosk]
  replicas: {from: 2, to: 4}
  chart: ['6.11.1', '6.12.0']
  good: [{revision: 2, message: Open, third: '--set replicaCount=1'}, {revision: 3, message: Welcome, third: '--reuse-values --set ui.message=Welcome'}]
wait: '30s'
editions:
  task/2:
  - {id: saved, points: 2, cel: 'fromYaml(machines["control-plane"].files["/opt/answers/values.yaml"]) == fromYaml("{service: {externalPort: 80}, ui: {message: __good.message__}}")', en: 'The file sets `ui.message` to `__good.message__` and `service.externalPort` to 80, and has no other key or heading', zh: '文件把 `ui.message` 设为 `__good.message__`，把 `service.externalPort` 设为 80，且没有其他键或标题行'}
  - {id: rolled-back, points: 2, run: 'helm history __app__ -n __ns__', prints: '(deployed|superseded)\s.*Rollback to __good.revision__\b', en: 'The release was rolled back to revision __good.revision__', zh: '该 Release 曾回滚到修订版本 __good.revision__'}
  - {id: chart-kept, points: 0, run: "helm list -n __ns__ -o json | jq -r '.[] | select(.name == \"__app__\") | \"release: \\(.name)\", \"status: \\(.status)\", \"chart: \\(.chart)\", \"revision: \\(.revision)\"'\n", values: {release: '__app__', status: deployed, chart: 'podinfo-__chart__'}, en: 'The release uses the chart version `__chart__`', zh: '该 Release 使用 Chart 版本 `__chart__`'}
  - {id: values, points: 0, run: 'cd $(mktemp -d) && helm get manifest __app__ -n __ns__ > actual.yaml && helm get manifest __app__ -n __ns__ --revision __good.revision__ | sed ''s/replicas: 1$/replicas: __replicas__/'' > wanted.yaml && diff wanted.yaml actual.yaml', en: 'The release has __replicas__ replicas, and is otherwise the same as revision __good.revision__', zh: '该 Release 有 __replicas__ 个副本，其余与修订版本 __good.revision__ 相同'}
  - {id: serves, points: 0, request: {to: 'svc/__app__-podinfo', namespace: __ns__, port: 80, body: __good.message__}, en: 'Its Service answers with `__good.message__` on port 80', zh: '它的 Service 在 80 端口上返回 `__good.message__`'}
  - {id: scaled, points: 3, needs: [chart-kept, values, serves], cel: 'isReady(allDeployments.byName("__ns__", "__app__-podinfo"), __replicas__)', en: 'The __replicas__ replicas are up to date and ready', zh: '__replicas__ 个副本全部已更新并就绪'}
