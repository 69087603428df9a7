# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  ns: [records, archive, registry]
  set: [store, journal, index]
  service: [peers, members, replicas]
  alias: [primary, writer, leader]
wait: '90s'
editions:
  task/3:
  - {id: headless, points: 2, lesson: statefulsets, cel: 'allServices.byName("__ns__", "__service__").spec.clusterIP == "None" && selects(allServices.byName("__ns__", "__service__").spec.selector, allStatefulsets.byName("__ns__", "__set__").spec.template) && allServices.byName("__ns__", "__service__").spec.ports.exists(p, p.port == 80 && p.protocol == "TCP")', en: 'The headless Service `__service__` selects all Pods of `__set__`, and has TCP port 80', zh: '无头 Service `__service__` 选中 `__set__` 的所有 Pod，TCP 端口为 80'}
  - {id: name, points: 1, lesson: service-dns, run: 'ssh control-plane cat /opt/answers/name.txt', prints: '^__set__-1\.__service__\.__ns__\.svc\.cluster\.local\.?$', en: '`/opt/answers/name.txt` has `__set__-1.__service__.__ns__.svc.cluster.local`', zh: '`/opt/answers/name.txt` 的内容是 `__set__-1.__service__.__ns__.svc.cluster.local`'}
  - {id: services-resolve, points: 0, run: 'kubectl -n __ns__ exec client -- nslookup kubernetes.default.svc.cluster.local', prints: 'Address: 10\.96\.0\.1\b', en: 'Service names still resolve', zh: 'Service 的域名仍能解析'}
  - {id: alias, points: 3, needs: [services-resolve], run: "kubectl -n __ns__ delete pod __set__-0 > /dev/null; sleep 35\necho wanted __alias__.corp.example: $(kubectl -n __ns__ get pod __set__-0 -o jsonpath='{.status.podIP}')\necho __alias__.corp.example: $(kubectl -n __ns__ exec client -- nslookup __alias__.corp.example | grep -A1 ^Name: | awk '/^Address/ {print $2}' | sort -u)\n", values: {'__alias__.corp.example': '$wanted'}, en: 'After `__set__-0` is replaced, `__alias__.corp.example` resolves only to its new address', zh: '`__set__-0` 被替换后，`__alias__.corp.example` 只解析为它的新地址'}
