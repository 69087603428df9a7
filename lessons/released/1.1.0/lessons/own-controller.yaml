# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  account: '"system:serviceaccount:default:site-controller"'
  story: 'writes.map(w, (w.user == account && !w.reason.startsWith("kubectl") ? "code " : "hand ") + w.verb + " " + w.kind + "/" + w.name).join(", ")'
editions:
  reconcile/1:
  - {id: sizes-match, cel: 'isReady(deploy["blog"], 2) && isReady(deploy["docs"], 1) && story.matches("code \\w+ Deployment/blog") && !story.matches("hand update Deployment/(blog|docs)$")', en: 'Your code gives `blog` 2 ready Pods, and `docs` 1', zh: '你的代码让 `blog` 有 2 个就绪的 Pod，`docs` 有 1 个', enFail: 'The controller must take the number from the Site. Its log shows each Site''s `spec`, and any error.', zhFail: '控制器必须从 Site 读取数量。日志里有每个 Site 的 `spec`，也有错误信息。'}
  heal/1:
  - {id: may-watch, cel: 'can(account, "watch", "deployments", "default")', en: 'The controller may `watch` Deployments', zh: '控制器有权 `watch` Deployment'}
  - {id: comes-back, cel: '"blog" in deploy && story.matches("hand delete Deployment/(blog|docs), code create Deployment/")', en: 'When you delete `blog`, your controller creates it again, without a restart', zh: '删除 `blog` 后，控制器不用重启就能重新创建它', enFail: 'Delete the Deployment `blog` while the new watch runs. If it is already missing, `sh run.sh` brings it back for another test.', zhFail: '请在新的监视运行时删除 Deployment `blog`。如果它已经不在了，`sh run.sh` 能恢复它，以便再测一次。'}
  owner/1:
  - {id: blog-is-owned, cel: 'deploy["blog"].metadata.ownerReferences.exists(o, o.uid == custom["Site"].byName("default", "blog").metadata.uid) && story.matches("code \\w+ Deployment/blog")', en: 'Your code makes the Site `blog` the owner of its Deployment', zh: '你的代码把 Site `blog` 设为其 Deployment 的属主', enFail: 'The reference needs the Site''s name and uid. If the API server refuses it, the controller''s log says why.', zhFail: '引用需要 Site 的名称和 uid。如果 API 服务器拒绝了它，控制器的日志会说明原因。'}
  - {id: docs-is-gone, cel: 'custom["Site"].all(s, s.metadata.name != "docs") && !("docs" in deploy)', en: 'The Site `docs` and its Deployment are gone', zh: 'Site `docs` 和它的 Deployment 都已删除'}
  restart/1:
  - {id: caught-up, cel: '["blog", "shop"].all(n, isReady(deploy[n]) && story.contains("code create Deployment/" + n))', en: 'Your controller runs again, and has done its work', zh: '控制器重新运行，并完成了它的工作', enFail: 'The controller must be running. Delete any Deployment that you created for a Site yourself.', zhFail: '控制器必须在运行。如果你为 Site 手动创建过 Deployment，请删除它。'}
  your-turn/1:
  - {id: has-services, cel: '["blog", "shop"].all(n, svc[n].metadata.ownerReferences.exists(o, o.uid == custom["Site"].byName("default", n).metadata.uid) && story.matches("code \\w+ Service/" + n))', en: 'Your code gives `blog` and `shop` each a Service that the Site owns', zh: '你的代码为 `blog` 和 `shop` 各创建一个属于该 Site 的 Service', enFail: 'Each needs an owner reference to its Site. Look for errors in the controller''s log.', zhFail: '每个 Service 都需要指向其 Site 的属主引用。请查看控制器的日志里有没有错误。'}
  - {id: selects-pods, cel: '["blog", "shop"].all(n, svc[n].spec.selector["site"] == n)', en: 'Each Service selects the Pods of its Site', zh: '每个 Service 都选中其 Site 的 Pod', enFail: 'Both Services need a selector for the label `site`.', zhFail: '两个 Service 都需要匹配标签 `site` 的选择算符。'}
  - {id: service-comes-back, cel: 'story.matches("hand delete Service/\\w+, code create Service/")', en: 'A deleted Service comes back, without a restart', zh: '被删除的 Service 不用重启控制器就能恢复', enFail: 'Delete the Service `blog` while your controller watches Services.', zhFail: '请在控制器监视 Service 时删除 Service `blog`。'}
  - {id: few-permissions, cel: 'extraPermissions(account, ["* sites.example.com,deployments,services in default"]) == []', en: 'The controller may use only Sites, Deployments and Services, in `default`', zh: '控制器只能操作 `default` 中的 Site、Deployment 和 Service'}
  - {id: blog-answers, request: {to: svc/blog, port: 80}, en: 'The Service `blog` answers on port `80`', zh: 'Service `blog` 在端口 `80` 上有响应'}
