# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.03': '1.72'}, v1.33.1: {'1.30': '1.27', '1.03': '1.72'}}}
names:
  damaged: 'containers.filter(c, c.name == "nginx" && c.labels["app"] == "shop" && !("/usr/share/nginx/html/index.html" in c.files)).size()'
editions:
  repair-your-vm/1:
  - {id: node-ready, cel: 'no["worker-1"].status.conditions.exists(c, c.type == "Ready" && c.status == "True")', en: '`worker-1` is `Ready`', zh: '`worker-1` 处于 `Ready`', enFail: 'The node is ready a few seconds after its kubelet starts.', zhFail: 'kubelet 启动几秒后，节点就会就绪。'}
  break-the-application/1:
  - {id: page-deleted, cel: 'damaged > 0', holdFor: '20s', en: 'The page has been missing for 20 seconds', zh: '首页已被删除 20 秒', enFail: 'This needs the `kubectl exec` command from the task to succeed. Then wait a moment.', zhFail: '任务里的 `kubectl exec` 命令必须执行成功。之后请稍等片刻。'}
  repair-the-application/1:
  - {id: all-have-the-page, cel: 'damaged == 0 && deploy["shop"].status.readyReplicas >= 2', en: 'At least two Pods are ready, and all have the page', zh: '至少两个 Pod 就绪，并且都有首页', enFail: 'The damaged container must be replaced, and its replacement needs a few seconds.', zhFail: '损坏的容器必须被替换，新容器需要几秒钟才能就绪。'}
  choose-a-model/1: []
  fix-both-layers/1:
  - {id: nodes-ready, cel: 'size(nodes) == 3 && nodes.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))', en: 'All three nodes are `Ready`', zh: '三个节点都处于 `Ready`', enFail: '`kubectl get nodes` shows which one is not. After a repair, it needs a few seconds.', zhFail: '`kubectl get nodes` 会显示是哪一个没有就绪。修复后还要等几秒。'}
  - {id: blog-runs, assert: {kind: Deployment, metadata: {name: blog}, spec: {template: {spec: {containers: [{image: 'nginx:1.30'}]}}}, status: {readyReplicas: 2}}, en: '`blog` has 2 ready Pods with `nginx:1.30`', zh: '`blog` 有 2 个运行 `nginx:1.30` 的就绪 Pod', enFail: '`kubectl get pods` shows their status.', zhFail: '`kubectl get pods` 会显示它们的状态。'}
  - {id: file-fixed, cel: 'fromYaml(files["blog.yaml"]).exists(d, d.spec.template.spec.containers[0].image == "nginx:1.30")', en: '`blog.yaml` is fixed', zh: '`blog.yaml` 已改正', enFail: 'The saved file must describe `blog` as the task asks.', zhFail: '保存的文件必须按任务的要求描述 `blog`。'}
  fix-both-layers/2:
  - nodes-ready
  - {id: blog-runs, cel: 'isReady(deploy["blog"], 2) && containerOf(deploy["blog"]).image == "nginx:1.30"', en: '`blog` has 2 ready Pods with `nginx:1.30`', zh: '`blog` 有 2 个运行 `nginx:1.30` 的就绪 Pod', enFail: '`kubectl get pods` shows their status.', zhFail: '`kubectl get pods` 会显示它们的状态。'}
  - file-fixed
  - {id: blog-answers, request: {to: deploy/blog, port: 80}, en: 'The blog answers a request', zh: '博客能响应请求', enFail: 'nginx must run in the Pods. Change only the image.', zhFail: 'Pod 里必须运行 nginx。只需要修改镜像。'}
