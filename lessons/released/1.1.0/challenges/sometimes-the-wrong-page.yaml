# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  mend/3:
  - {id: real-prices, cel: 'svc["shop"].spec.ports.exists(p, p.nodePort == 30080 && portOf(deploy["shop-blue"], p.targetPort) == 5678) && size(podsSelectedBy(svc["shop"])) > 0 && svc["shop"].spec.selector.all(k, k == "pod-template-hash" || k in deploy["shop-blue"].spec.template.metadata.labels) && "-text=Tea costs 3" in commandOf(deploy["shop-blue"]) && podsSelectedBy(svc["shop"]).all(p, podsOf(deploy["shop-blue"]).exists(b, b.metadata.uid == p.metadata.uid))', holdFor: '4s', en: 'Every request to `shop` on port 30080 gets the real price, also after Pods are replaced', zh: '经 30080 端口发往 `shop` 的每个请求都得到正确的价格，Pod 被替换后也是如此', enFail: '', zhFail: ''}
  - {id: both-run, forbid: [scaled-down, unready, deleted, 'except deleted Service/shop'], en: 'All Deployments keep running', zh: '所有 Deployment 都继续运行', enFail: '', zhFail: ''}
