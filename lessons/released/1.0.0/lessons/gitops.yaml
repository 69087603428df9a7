# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.31': '1.28'}, v1.33.1: {'1.31': '1.28'}}}
names:
  sync: 'custom["Kustomization"].filter(k, k.metadata.namespace == "default")'
editions:
  clone/1:
  - {id: cloned, cel: 'files["shop/.git/HEAD"] != ""', en: 'The repository is in `~/shop`', zh: '仓库已经复制到 `~/shop`', enFail: 'This needs the `git clone` command from the task to succeed.', zhFail: '任务里的 `git clone` 命令必须执行成功。'}
  - {id: sale-author, answer: {type: text, cel: 'answer.trim().matches("^[Oo]mar")'}, en: 'Who added the summer sale?', zh: '夏季促销（summer sale）是谁加进来的？', enFail: 'Type the name after `Author:` in that commit.', zhFail: '输入那次提交中 `Author:` 后面的名字。'}
  connect/1:
  - {id: synced, cel: 'sync.status.lastAppliedRevision != "" && deploy["web"].status.readyReplicas == 2', en: 'Flux has applied the repository, and `web` has 2 ready Pods', zh: 'Flux 已应用仓库中的清单，`web` 有 2 个就绪的 Pod', enFail: 'Apply `sync.yaml`, and wait a few seconds.', zhFail: '应用 `sync.yaml`，再等几秒钟。'}
  release/1:
  - {id: released, cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.31" && start.custom["Kustomization"].all(k, k.status.lastAppliedRevision != sync.status.lastAppliedRevision) && files["shop/apps/web.yaml"].contains("nginx:1.31")', en: 'Flux has applied your commit, and `web` has the image `nginx:1.31`', zh: 'Flux 已应用你的提交，`web` 的镜像是 `nginx:1.31`', enFail: 'Save, commit and push. Flux then needs up to 10 seconds.', zhFail: '保存、提交、推送，之后 Flux 最多还需要 10 秒。'}
  undo/1:
  - {id: undone, eventually: 'deploy["web"].spec.template.spec.containers[0].image != "nginx:1.31"', en: 'You have rolled `web` back from `nginx:1.31`', zh: '你已把 `web` 从 `nginx:1.31` 回滚'}
  - {id: watched, needs: [undone], cel: '"web" in deploy', holdFor: '22s', en: 'More than 20 seconds have passed since then', zh: '回滚后已经过了 20 多秒', enFail: 'Wait, and watch the Pods of `web`.', zhFail: '稍等一下，留意 `web` 的 Pod。'}
  revert/1:
  - {id: reverted, cel: 'deploy["web"].spec.template.spec.containers[0].image == "nginx:1.27" && start.custom["Kustomization"].all(k, k.status.lastAppliedRevision != sync.status.lastAppliedRevision) && files["shop/apps/web.yaml"].contains("nginx:1.27")', en: 'Flux has applied a commit that returns `web` to `nginx:1.27`', zh: 'Flux 已应用新的提交，`web` 回到了 `nginx:1.27`', enFail: 'Revert the commit and push. Flux then needs up to 10 seconds.', zhFail: '撤销那次提交并推送，之后 Flux 最多还需要 10 秒。'}
  your-turn/1:
  - {id: three-pods, cel: 'deploy["web"].spec.replicas == 3 && deploy["web"].status.readyReplicas == 3 && !(has(sync.spec.suspend) && sync.spec.suspend) && sync.status.conditions[0].status == "True"', holdFor: '21s', en: '`web` keeps 3 ready Pods through a sync', zh: '经过一次同步后，`web` 仍有 3 个就绪的 Pod', enFail: 'Push a commit with `replicas: 3`. The Pods must then stay for 20 seconds, while Flux syncs without errors.', zhFail: '推送一次含有 `replicas: 3` 的提交。之后这些 Pod 要保持 20 秒，而且 Flux 的同步不能出错。'}
  - {id: sale-removed, cel: '!("sale" in deploy) && !sync.status.inventory.entries.exists(e, e.id.contains("_sale_"))', en: '`sale` is gone from the repository and the cluster', zh: '仓库和集群中都没有 `sale` 了', enFail: 'The Deployment still exists, or the server still has its manifest.', zhFail: '这个 Deployment 还在，或者服务器上还有它的清单。'}
  - {id: prunes, cel: 'sync.spec.prune == true', en: 'The Kustomization prunes', zh: 'Kustomization 已开启清理', enFail: 'Its field `prune` is not `true`.', zhFail: '它的 `prune` 字段还不是 `true`。'}
  your-turn/2:
  - {id: three-pods, cel: 'isReady(deploy["web"], 3) && !(has(sync.spec.suspend) && sync.spec.suspend) && sync.status.conditions[0].status == "True" && sync.status.inventory.entries.exists(e, e.id == "default_web_apps_Deployment") && !deploy["web"].metadata.annotations.exists(k, k.startsWith("kustomize.toolkit.fluxcd.io/")) && (sync.spec.interval == start.sync.spec.interval || fromYaml(files["shop/apps/web.yaml"]).exists(d, d.spec.replicas == 3))', holdFor: '21s', en: '`web` keeps 3 ready Pods through a sync', zh: '经过一次同步后，`web` 仍有 3 个就绪的 Pod', enFail: 'Push a commit with `replicas: 3`. The Pods must then stay for 20 seconds, while Flux syncs without errors.', zhFail: '推送一次含有 `replicas: 3` 的提交。之后这些 Pod 要保持 20 秒，而且 Flux 的同步不能出错。'}
  - sale-removed
  - prunes
