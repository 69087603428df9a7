# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  account: '"system:serviceaccount:default:site-controller"'
  story: 'writes.map(w, (w.user == account && !w.reason.startsWith("kubectl") ? "code " : "hand ") + w.verb + " " + w.kind + "/" + w.name).join(", ")'
editions:
  your-turn/2:
  - {id: has-services, cel: '["blog", "shop"].all(n, svc[n].metadata.ownerReferences.exists(o, o.uid == custom["Site"].byName("default", n).metadata.uid) && story.matches("code \\w+ Service/" + n))', en: 'Your code gives `blog` and `shop` each a Service that the Site owns', zh: '你的代码为 `blog` 和 `shop` 各创建一个属于该 Site 的 Service', enFail: 'Each needs an owner reference to its Site. Look for errors in the controller''s log.', zhFail: '每个 Service 都需要指向其 Site 的属主引用。请查看控制器的日志里有没有错误。'}
  - {id: selects-pods, cel: '["blog", "shop"].all(n, size(podsSelectedBy(svc[n])) > 0 && podsSelectedBy(svc[n]).all(p, p.metadata.labels["site"] == n))', en: 'Each Service selects the Pods of its Site', zh: '每个 Service 都选中其 Site 的 Pod', enFail: 'The Pods of a Site have the label `site`.', zhFail: 'Site 的 Pod 都有标签 `site`。'}
  - {id: service-comes-back, cel: 'story.matches("hand delete Service/\\w+, code create Service/")', en: 'A deleted Service comes back, without a restart', zh: '被删除的 Service 不用重启控制器就能恢复', enFail: 'Delete the Service `blog` while your controller watches Services.', zhFail: '请在控制器监视 Service 时删除 Service `blog`。'}
  - {id: few-permissions, cel: 'extraPermissions(account, ["* sites.example.com,deployments,services in default"]) == []', en: 'The controller may use only Sites, Deployments and Services, in `default`', zh: '控制器只能操作 `default` 中的 Site、Deployment 和 Service'}
  - {id: blog-answers, request: {to: svc/blog, port: 80}, en: 'The Service `blog` answers on port `80`', zh: 'Service `blog` 在端口 `80` 上有响应'}
  - {id: every-site, trial: ['echo ''{apiVersion: example.com/v1, kind: Site, metadata: {name: news}, spec: {image: "nginx:1.30"}}'' | kubectl -n default create -f -', 'sleep 5; kubectl -n default delete service news'], request: {to: svc/news, port: 80}, en: 'A new Site gets such a Service too', zh: '新建的 Site 也会得到这样的 Service', enFail: 'On a copy of your cluster, Kubarium created the Site `news`, and then deleted its Service.', zhFail: 'Kubarium 在集群的副本上创建了 Site `news`，然后删除了它的 Service。'}
