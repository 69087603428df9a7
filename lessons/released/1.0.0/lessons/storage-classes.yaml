# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  install-a-provisioner/1:
  - {id: provisioner-runs, cel: 'allDeployments.exists(d, d.metadata.name == "local-path-provisioner" && d.status.readyReplicas == 1)', en: 'The provisioner is running', zh: '制备器正在运行', enFail: 'This needs the `kubectl apply` command from the task to succeed. Then wait a moment.', zhFail: '任务里的 `kubectl apply` 命令必须执行成功。之后请稍等片刻。'}
  - {id: name-the-provisioner, answer: {type: text, cel: 'storageclasses.exists(c, c.provisioner == answer)'}, en: 'Which provisioner does the new StorageClass name?', zh: '新的 StorageClass 指定的制备器叫什么？'}
  claim-storage/1:
  - {id: claim-exists, cel: 'pvc["notes"].spec.storageClassName == "local-path"', holdFor: '10s', en: 'The claim `notes` has existed for ten seconds', zh: '申领 `notes` 已存在十秒', enFail: 'Apply `claim.yaml` unchanged, then wait.', zhFail: '请原样应用 `claim.yaml`，然后稍等。'}
  share-a-claim/1:
  - {id: volume-in-use, cel: 'pvc["notes"].status.phase == "Bound" && deploy["notes"].status.readyReplicas > 0', holdFor: '4s', en: 'The claim is bound, and the Deployment `notes` uses it', zh: '申领已绑定，Deployment `notes` 正在使用它', enFail: 'Apply `notes.yaml`, and give the Pods a few seconds to start.', zhFail: '请应用 `notes.yaml`，再给 Pod 几秒钟启动。'}
  delete-the-claim/1:
  - {id: claim-is-gone, cel: '!("notes" in pvc) && !("notes" in deploy)', holdFor: '10s', en: 'The Deployment and the claim have been gone for ten seconds', zh: 'Deployment 和申领已删除，并已过了十秒', enFail: 'Delete both, then wait. `kubectl get deployments,pvc` shows what is left.', zhFail: '把两者都删除，然后稍等。`kubectl get deployments,pvc` 会显示还剩下什么。'}
  your-turn/1:
  - {id: class-is-right, cel: 'sc["keep"].provisioner == "rancher.io/local-path" && sc["keep"].reclaimPolicy == "Retain" && sc["keep"].volumeBindingMode == "WaitForFirstConsumer"', en: '`keep` is like `local-path`, but retains the data', zh: '`keep` 与 `local-path` 相同，但会保留数据', enFail: 'Compare the two with `kubectl get storageclasses`. `keep` needs `rancher.io/local-path`, `Retain` and `WaitForFirstConsumer`.', zhFail: '用 `kubectl get storageclasses` 对比两者。`keep` 需要 `rancher.io/local-path`、`Retain` 和 `WaitForFirstConsumer`。'}
  - {id: only-default, cel: 'storageclasses.filter(c, c.metadata.annotations.exists(k, k == "storageclass.kubernetes.io/is-default-class" && c.metadata.annotations[k] == "true")).map(c, c.metadata.name) == ["keep"]', en: '`keep` is the only default class', zh: '`keep` 是唯一的默认存储类', enFail: '`kubectl get storageclasses` should show `(default)` after `keep`, and nowhere else.', zhFail: '`kubectl get storageclasses` 应该只在 `keep` 后面显示 `(default)`。'}
  - {id: db-is-safe, cel: 'deploy["db"].status.readyReplicas == 1 && pvc["db"].spec.storageClassName == "keep" && pv[pvc["db"].spec.volumeName].spec.persistentVolumeReclaimPolicy == "Retain"', en: '`db` runs on a PV of that class, which will be retained', zh: '`db` 使用该存储类的 PV 运行，且这个 PV 会被保留', enFail: 'This can take 15 seconds. If the claim stays `Pending`, read the events in `kubectl describe pvc db`.', zhFail: '这可能需要 15 秒。如果申领一直是 `Pending`，请查看 `kubectl describe pvc db` 中的事件。'}
  your-turn/2:
  - class-is-right
  - only-default
  - {id: db-is-safe, cel: 'isReady(deploy["db"]) && mountAt(deploy["db"], "/data").sources == ["PersistentVolumeClaim/db"] && pvc["db"].spec.storageClassName == "keep" && pv[pvc["db"].spec.volumeName].spec.persistentVolumeReclaimPolicy == "Retain"', en: '`db` runs on a PV of that class, which will be retained', zh: '`db` 使用该存储类的 PV 运行，且这个 PV 会被保留', enFail: 'This can take 15 seconds. If the claim stays `Pending`, read the events in `kubectl describe pvc db`.', zhFail: '这可能需要 15 秒。如果申领一直是 `Pending`，请查看 `kubectl describe pvc db` 中的事件。'}
