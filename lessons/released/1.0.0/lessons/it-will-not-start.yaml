# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'bare@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
names:
  box: 'machines["control-plane"]'
editions:
  it-says-so/1:
  - {id: cause-is-gone, cel: box.isForwarding, en: 'The cause of the `ERROR` is fixed', zh: '`ERROR` 的原因已消除', enFail: 'Change the setting that the error names, in the running system on `control-plane`.', zhFail: '请在 `control-plane` 上修改报错提到的设置，并让它立即生效。'}
  in-riddles/1:
  - {id: checks-pass, cel: 'box.hasCri && "preflight" in box.kubeadm.done', en: 'The preflight checks pass', zh: '预检通过', enFail: 'The checks have not passed yet.', zhFail: '预检还没有通过。'}
  only-a-warning/1:
  - {id: it-has-ended, cel: '"kubelet-start" in box.kubeadm.done && box.kubeadm.outcome in ["done", "failed", "interrupted"]', en: '`kubeadm init` has ended, or you have stopped it', zh: '`kubeadm init` 已结束，或者被你中止', enFail: 'If it makes no progress, press Ctrl+C in the console.', zhFail: '如果一直没有进展，就在控制台按 Ctrl+C。'}
  ask-the-kubelet/1:
  - {id: kubelet-lives, cel: '"kubelet" in box.daemons && "kube-apiserver" in box.daemons', en: 'The kubelet and the API server run', zh: 'kubelet 和 API 服务器都在运行', enFail: 'The API server is not running. It starts only when the kubelet keeps running.', zhFail: 'API 服务器没有运行。kubelet 能持续运行之后，它才会启动。'}
  - {id: init-is-through, cel: '"addon" in box.kubeadm.done', en: '`kubeadm init` has finished', zh: '`kubeadm init` 已完成', enFail: 'Its last phases have not run.', zhFail: '最后几个阶段还没有执行。'}
  your-turn/1:
  - {id: kubelet-is-back, cel: '"kubelet" in box.daemons', holdFor: '5s', en: 'The kubelet keeps running', zh: 'kubelet 持续运行', enFail: 'It is not running, or has only just started.', zhFail: '它没有运行，或者才刚刚启动。'}
  - {id: api-server-is-back, cel: '"kube-apiserver" in box.daemons', holdFor: '5s', en: 'The API server keeps running', zh: 'API 服务器持续运行', enFail: 'It is not running, or has only just started.', zhFail: '它没有运行，或者才刚刚启动。'}
  - {id: limit-is-set, cel: 'no["control-plane"].status.capacity["pods"] == "200"', en: 'The node has room for 200 Pods', zh: '节点最多可以运行 200 个 Pod', enFail: 'The node does not report that yet. It needs `--max-pods=200` and a working API server.', zhFail: '节点还没有这样上报。这需要 `--max-pods=200`，并且 API 服务器正常工作。'}
  - {id: data-is-kept, never: 'box.kubeadm.command == "reset" && box.kubeadm.outcome == "done"', en: 'The cluster was not reset', zh: '集群没有被重置', enFail: 'The cluster''s data is gone. Press *Restart this step*.', zhFail: '集群的数据已经丢失，请点“重做这一步”。'}
  your-turn/2:
  - kubelet-is-back
  - api-server-is-back
  - limit-is-set
  - {id: data-is-kept, never: 'box.kubeadm.command == "reset" && box.kubeadm.outcome == "done" || ns["kube-system"].metadata.uid != start.ns["kube-system"].metadata.uid', en: 'The cluster was not reset', zh: '集群没有被重置', enFail: 'The cluster''s data is gone. Press *Restart this step*.', zhFail: '集群的数据已经丢失，请点“重做这一步”。'}
