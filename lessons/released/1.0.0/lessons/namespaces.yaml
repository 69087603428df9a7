# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27', '1.31': '1.28'}, v1.33.1: {'1.30': '1.27', '1.31': '1.28'}}}
names:
  address: 'allServices.filter(s, s.metadata.namespace == "shop")[0].spec.clusterIP'
  client: 'allPods.filter(p, p.metadata.namespace == "test" && p.spec.containers[0].args.exists(a, a.contains(address)))'
editions:
  find-a-pod/1:
  - {id: which-namespace, answer: {type: text, cel: 'answer == "finance"'}, en: 'Which namespace is `reports` in?', zh: '`reports` 在哪个命名空间里？', enFail: 'Find its row in the list of all Pods, and read the first column.', zhFail: '在所有 Pod 的列表里找到它那一行，看第一列。'}
  create-a-namespace/1:
  - {id: second-web, assert: {kind: Deployment, metadata: {name: web, namespace: test}, spec: {template: {spec: {containers: [{image: 'nginx:1.31'}]}}}, status: {readyReplicas: 1}}, en: '`web` in the namespace `test` runs `nginx:1.31`', zh: '命名空间 `test` 里的 `web` 运行着 `nginx:1.31`', enFail: 'Not yet. `kubectl get deployments -A -o wide` shows each Deployment''s namespace and image.', zhFail: '还没有。`kubectl get deployments -A -o wide` 会显示每个 Deployment 的命名空间和镜像。'}
  cross-namespaces/1:
  - {id: request-sent, cel: 'client.status.phase in ["Succeeded", "Failed"]', en: 'A Pod in `test` has sent the request', zh: '`test` 里的一个 Pod 发出了请求', enFail: 'This needs the `kubectl run` command from the task to succeed. Then wait a moment.', zhFail: '任务里的 `kubectl run` 命令必须执行成功。之后请稍等片刻。'}
  print-fields/1:
  - {id: images-saved, cel: '["httpd:2.4", "redis:7.4"].all(i, files["images.txt"].contains(i)) && files["images.txt"].matches("^([\\s,]*(docker.io/library/)?(httpd:2.4|redis:7.4))+[\\s,]*$")', en: '`images.txt` lists only the images in `finance`', zh: '`images.txt` 里只有 `finance` 中的镜像', enFail: 'The file must have two image names with their tags, and no other text. Check it with `cat images.txt`.', zhFail: '文件里应当只有两个完整的镜像名（含版本），没有别的文字。用 `cat images.txt` 检查一下。'}
  move-the-blog/1:
  - {id: blog-runs, assert: {kind: Deployment, metadata: {name: blog, namespace: marketing}, status: {readyReplicas: 2}}, en: '`blog` has 2 ready Pods in `marketing`', zh: '`blog` 在 `marketing` 里有 2 个就绪的 Pod', enFail: 'Apply the file after the namespace exists, and check with `kubectl get deployments -A`. The image stays `nginx:1.30`.', zhFail: '等命名空间存在之后再应用文件，并用 `kubectl get deployments -A` 检查。镜像仍然是 `nginx:1.30`。'}
  - {id: service-finds-it, cel: 'allEndpointslices.exists(e, e.metadata.namespace == "marketing" && e.metadata.labels["kubernetes.io/service-name"] == "blog" && size(e.endpoints) > 0)', en: 'The Service `blog` in `marketing` has endpoints', zh: '`marketing` 里的 Service `blog` 有端点', enFail: 'The Service needs ready Pods that match its selector, in its own namespace.', zhFail: 'Service 所在的命名空间里，必须有与它的选择算符匹配且已就绪的 Pod。'}
  - {id: in-the-manifest, cel: '["Deployment", "Service"].all(k, fromYaml(files["blog.yaml"]).exists(d, d.kind == k && has(d.metadata.namespace) && d.metadata.namespace == "marketing"))', en: '`blog.yaml` names the namespace of both objects', zh: '`blog.yaml` 写明了两个对象的命名空间', enFail: 'In the saved file, the Deployment and the Service each need a `namespace`.', zhFail: '保存后的文件里，Deployment 和 Service 都要有 `namespace`。'}
  - {id: default-is-clean, cel: '!("blog" in deploy) && !("blog" in svc)', en: 'The old Deployment and Service are deleted', zh: '旧的 Deployment 和 Service 已删除', enFail: '`kubectl get deployments,services -n default` still lists `blog`.', zhFail: '`kubectl get deployments,services -n default` 仍然能列出 `blog`。'}
  move-the-blog/2:
  - {id: blog-runs, cel: 'isReady(allDeployments.byName("marketing", "blog"), 2) && containerOf(allDeployments.byName("marketing", "blog")).image == "nginx:1.30"', en: '`blog` has 2 ready Pods in `marketing`', zh: '`blog` 在 `marketing` 里有 2 个就绪的 Pod', enFail: 'Apply the file after the namespace exists, and check with `kubectl get deployments -A`. The image stays `nginx:1.30`.', zhFail: '等命名空间存在之后再应用文件，并用 `kubectl get deployments -A` 检查。镜像仍然是 `nginx:1.30`。'}
  - service-finds-it
  - in-the-manifest
  - default-is-clean
  - {id: blog-answers, request: {to: svc/blog, namespace: marketing, port: 80}, en: 'The new Service answers a request', zh: '新的 Service 能响应请求', enFail: 'Keep the Service''s ports as they were, and the image''s own command.', zhFail: 'Service 的端口要保持原样，也不要替换镜像自带的命令。'}
