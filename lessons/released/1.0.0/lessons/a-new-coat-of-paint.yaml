# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  serving: 'pods.filter(p, !has(p.metadata.deletionTimestamp) && p.status.containerStatuses.exists(c, c.ready)).size()'
  wanted: 'deploy["web"].spec.template.spec.containers[0].image'
editions:
  another-colour/1:
  - {id: all-purple, cel: 'serving == 3 && pods.all(p, has(p.metadata.deletionTimestamp) || p.spec.containers[0].image.contains("purple"))', en: 'Three Pods are ready, and all run the purple image', zh: '三个 Pod 已就绪，都运行紫色（purple）镜像', enFail: 'Not yet. After you apply the change, this takes a few seconds.', zhFail: '还没有。应用修改之后，需要等几秒钟。'}
  - {id: never-fewer, always: 'serving >= 3', en: 'At least three Pods were ready at all times', zh: '始终至少有三个 Pod 就绪', enFail: 'Fewer than three were ready for a moment. Press *Restart this step*.', zhFail: '就绪的 Pod 一度少于三个。请点“重做这一步”。'}
  a-slip/1:
  - {id: it-said-so, cel: 'deploy["web"].status.conditions.exists(c, c.type == "Progressing" && c.status == "False")', en: 'The Deployment reports that the rollout makes no progress', zh: 'Deployment 报告上线没有进展', enFail: 'It reports this two minutes after the change.', zhFail: '修改两分钟后，它才会报告。'}
  the-way-back/1:
  - {id: purple-again, cel: 'wanted.contains("purple") && serving == 3 && size(pods) == 3', en: 'There are three purple Pods and no others', zh: '只有三个紫色的 Pod，没有别的', enFail: 'The Pod template must be purple again, and the stuck Pod must be gone.', zhFail: 'Pod 模板要恢复成紫色，卡住的 Pod 也要消失。'}
  - {id: never-fewer, always: 'serving >= 3', en: 'At least three Pods were ready at all times', zh: '始终至少有三个 Pod 就绪', enFail: 'Fewer than three were ready for a moment. Press *Restart this step*.', zhFail: '就绪的 Pod 一度少于三个。请点“重做这一步”。'}
  blue-after-all/1:
  - {id: blue-again, cel: 'wanted.contains("blue") && serving == 5 && pods.all(p, has(p.metadata.deletionTimestamp) || p.spec.containers[0].image.contains("blue"))', en: 'Five Pods are ready, and all run the blue image', zh: '五个 Pod 已就绪，都运行蓝色（blue）镜像', enFail: 'It takes two changes: the number of replicas, and the rollback.', zhFail: '需要做两件事：修改副本数，以及回滚。'}
  - never-fewer
  blue-after-all/2:
  - {id: blue-again, cel: 'wanted.contains("blue") && deploy["web"].spec.replicas == 5 && serving == 5 && pods.all(p, has(p.metadata.deletionTimestamp) || p.spec.containers[0].image.contains("blue"))', en: 'Five Pods are ready, and all run the blue image', zh: '五个 Pod 已就绪，都运行蓝色（blue）镜像', enFail: 'It takes two changes: the number of replicas, and the rollback.', zhFail: '需要做两件事：修改副本数，以及回滚。'}
  - never-fewer
  tidy-up/1:
  - {id: zeros-are-gone, cel: 'replicasets.all(r, r.spec.replicas > 0)', en: 'No ReplicaSet with zero replicas is left', zh: '不再有副本数为零的 ReplicaSet', enFail: 'At least one is still there.', zhFail: '还有副本数为零的 ReplicaSet 没删除。'}
  - never-fewer
  your-turn/1:
  - {id: green-is-out, cel: 'deploy["shop"].status.readyReplicas >= 3 && pods.all(p, !p.metadata.name.startsWith("shop-") || has(p.metadata.deletionTimestamp) || p.spec.containers[0].image.endsWith(":green"))', en: 'All Pods of `shop` run the green image and are ready', zh: '`shop` 的 Pod 都运行绿色（green）镜像，并且已就绪', enFail: 'Not yet. `kubectl rollout status deployment/shop` follows the update.', zhFail: '还没有。可以用 `kubectl rollout status deployment/shop` 跟踪更新。'}
  - {id: never-fewer, always: 'pods.filter(p, p.metadata.name.startsWith("shop-") && !has(p.metadata.deletionTimestamp) && p.status.containerStatuses.exists(c, c.ready)).size() >= 3', en: 'At least three Pods were ready at all times', zh: '始终至少有三个 Pod 就绪', enFail: 'Fewer than three were ready for a moment. Press *Restart this step*.', zhFail: '就绪的 Pod 一度少于三个。请点“重做这一步”。'}
  - {id: in-the-manifest, cel: 'fromYaml(files["shop.yaml"]).exists(d, d.kind == "Deployment" && d.spec.template.spec.containers[0].image.endsWith(":green") && (!has(d.spec.strategy) || !has(d.spec.strategy.rollingUpdate) || !has(d.spec.strategy.rollingUpdate.maxUnavailable) || string(d.spec.strategy.rollingUpdate.maxUnavailable).matches("^(0|([12]?[0-9]|3[0-3])%)$")))', en: '`shop.yaml` has the new image and the fix', zh: '`shop.yaml` 里是新镜像，问题也已修复', enFail: 'The saved file needs the green image, and settings that let no Pod be missing.', zhFail: '保存的文件里要有绿色镜像，并且不允许更新时缺少 Pod。'}
  - {id: seen-in-the-browser, cel: 'requests.exists(r, r.isBrowser && r.service == "shop" && r.status == 200 && r.body.contains("green"))', en: 'The green page has loaded in the browser', zh: '浏览器里打开了绿色的页面', enFail: 'After the update, open or reload `worker-1:30081` in the *Browser* tab.', zhFail: '更新结束后，在“浏览器”里打开或重新加载 `worker-1:30081`。'}
  your-turn/2:
  - {id: green-is-out, cel: 'isReady(deploy["shop"]) && podSpecOf(deploy["shop"]).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green")', en: 'All Pods of `shop` run the green image and are ready', zh: '`shop` 的 Pod 都运行绿色（green）镜像，并且已就绪', enFail: 'Not yet. `kubectl rollout status deployment/shop` follows the update.', zhFail: '还没有。可以用 `kubectl rollout status deployment/shop` 跟踪更新。'}
  - {id: never-fewer, always: 'podsSelectedBy(start.svc["shop"]).filter(p, isReady(p)).size() >= 3', en: 'At least three Pods were ready at all times', zh: '始终至少有三个 Pod 就绪', enFail: 'Fewer than three were ready for a moment. Press *Restart this step*.', zhFail: '就绪的 Pod 一度少于三个。请点“重做这一步”。'}
  - {id: in-the-manifest, cel: 'fromYaml(files["shop.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "shop" && podSpecOf(d).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green") && (!has(d.spec.strategy) || d.spec.strategy == null || (!has(d.spec.strategy.type) || d.spec.strategy.type != "Recreate") && (!has(d.spec.strategy.rollingUpdate) || d.spec.strategy.rollingUpdate == null || !has(d.spec.strategy.rollingUpdate.maxUnavailable) || [string(d.spec.strategy.rollingUpdate.maxUnavailable)].all(u, d.spec.replicas - (u.endsWith("%") ? d.spec.replicas * int(u.split("%")[0]) / 100 : int(u)) >= 3))))', en: '`shop.yaml` has the new image and the fix', zh: '`shop.yaml` 里是新镜像，问题也已修复', enFail: 'The saved file needs the green image, and settings that let no Pod be missing.', zhFail: '保存的文件里要有绿色镜像，并且不允许更新时缺少 Pod。'}
  - seen-in-the-browser
