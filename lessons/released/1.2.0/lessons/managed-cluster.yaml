# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'cloud@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  list-the-nodes/1:
  - {id: nodes-listed, history: {used: ['kubectl get nodes']}, en: 'You have listed the nodes', zh: '已列出节点'}
  - {id: name-the-zone, answer: {type: text, cel: 'answer == no["worker-2"].metadata.labels["topology.kubernetes.io/zone"]'}, en: 'In which zone is `worker-2`?', zh: '`worker-2` 在哪个可用区？'}
  who-runs-what/1:
  - {id: pods-listed, history: {used: ['kubectl get pods']}, en: 'You have listed the system''s Pods', zh: '已列出系统 Pod'}
  - {id: pool-shown, history: {used: ['nodepool status']}, en: 'You have seen the node pool', zh: '已查看节点池'}
  ask-for-resources/1:
  - {id: has-disk, cel: 'pvc["blog"].status.phase == "Bound" && isReady(deploy["blog"])', en: '`blog` runs, and its claim is bound', zh: '`blog` 已运行，申领已绑定'}
  - {id: has-address, cel: 'svc["blog"].spec.type == "LoadBalancer" && size(svc["blog"].status.loadBalancer.ingress) > 0', en: 'The Service `blog` has an external address', zh: 'Service `blog` 有了外部地址'}
  - {id: page-loaded, cel: 'requests.exists(r, r.status == 200 && svc["blog"].status.loadBalancer.ingress.exists(i, r.host.startsWith(i.ip)))', en: 'The page has loaded from that address', zh: '已通过该地址打开网页'}
  delete-the-deployment/1:
  - {id: deployment-gone, cel: '!("blog" in deploy) && !pods.exists(p, selects({"app": "blog"}, p))', holdFor: '15s', en: 'The Deployment `blog` and its Pod have been gone for 15 seconds', zh: 'Deployment `blog` 和它的 Pod 已消失 15 秒'}
  stop-paying/1:
  - {id: no-load-balancer, cel: '!services.exists(s, s.spec.type == "LoadBalancer")', en: 'The blog''s load balancer is gone', zh: '博客的负载均衡器已移除'}
  - {id: no-disk, cel: 'size(persistentvolumes) == 0', en: 'The blog''s disk is gone', zh: '博客的磁盘已移除'}
  your-turn/1:
  - {id: same-resources, always: 'svc["shop"].metadata.uid == start.svc["shop"].metadata.uid && svc["shop"].spec.type == "LoadBalancer" && pvc["shop"].metadata.uid == start.pvc["shop"].metadata.uid && [pvc["shop"]].all(c, !has(c.metadata.deletionTimestamp)) && allServices.byName("ingress-nginx", "ingress-nginx-controller").spec.type == "LoadBalancer"', en: '`shop` keeps its address and disk, and `ingress-nginx` its load balancer', zh: '`shop` 的地址和磁盘没变，`ingress-nginx` 的负载均衡器还在', enFail: 'A Service or a claim that is still needed was deleted or changed. A new one does not bring back the address or the data.', zhFail: '仍然需要的 Service 或申领被删除或改动了。重新创建也找不回原来的地址和数据。'}
  - {id: shop-answers, request: {to: svc/shop, body: '4711'}, en: '`shop` serves its page again', zh: '`shop` 又能返回它的网页'}
  - {id: nothing-unused, cel: 'allServices.all(s, s.spec.type != "LoadBalancer" || s.metadata.name in ["shop", "ingress-nginx-controller"]) && persistentvolumes.all(v, v.spec.claimRef.name == "shop")', en: 'No other load balancer or disk is left', zh: '没有多余的负载均衡器和磁盘'}
