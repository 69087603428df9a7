# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  show-the-labels/1:
  - {id: labels-shown, history: {used: ['kubectl get pods']}, en: 'You have listed the Pods', zh: '列出了 Pod'}
  read-the-labels/1: []
  create-a-service/1:
  - {id: service-exists, cel: 'svc["web"].spec.ports.exists(p, p.nodePort == 30080) && selects(svc["web"].spec.selector, deploy["web"].spec.template)', en: 'The Service `web` exists', zh: 'Service `web` 已创建', enFail: 'It needs the values that `service.yaml` came with: `app: web` and `nodePort: 30080`.', zhFail: '请保留 `service.yaml` 原有的值：`app: web` 和 `nodePort: 30080`。'}
  open-the-page/1:
  - {id: page-opened, cel: 'requests.exists(r, r.isBrowser && r.service == "web" && r.status == 200)', en: 'The browser shows nginx''s page', zh: '浏览器显示 nginx 的网页', enFail: 'The address is `worker-1:30080`.', zhFail: '地址是 `worker-1:30080`。'}
  change-the-target/1:
  - {id: target-changed, cel: 'svc["web"].spec.ports.exists(p, p.nodePort == 30080 && p.targetPort == 8080)', en: 'The Service''s `targetPort` is 8080', zh: 'Service 的 `targetPort` 是 8080', enFail: 'Change only `targetPort`. The cluster changes when you apply the file.', zhFail: '只改 `targetPort`。应用文件之后，集群才会改变。'}
  - {id: page-tried, cel: 'pages.exists(p, p.url.contains(":30080") && p.status == 0)', needs: [target-changed], en: 'You have tried the address again', zh: '再次尝试了这个地址', enFail: 'The change needs a moment. After that, open `worker-1:30080` again.', zhFail: '修改需要片刻才能生效，之后再打开一次 `worker-1:30080`。'}
  your-turn/1:
  - {id: written, cel: 'fromYaml(files["blog-service.yaml"]).exists(s, s.kind == "Service" && s.metadata.name == "blog" && s.spec.type == "NodePort" && s.spec.ports.exists(p, p.nodePort == 30081) && selects(s.spec.selector, deploy["blog"].spec.template))', en: '`blog-service.yaml` describes the Service', zh: '`blog-service.yaml` 描述了这个 Service', enFail: 'It needs the name `blog`, a type, the label of the blog''s Pods, and the ports from the task. *Apply* saves it.', zhFail: '文件里要有名称 `blog`、类型、博客 Pod 的标签，以及任务要求的端口。点“应用”会保存文件。'}
  - {id: blog-exposed, cel: 'svc["blog"].spec.type == "NodePort" && svc["blog"].spec.ports.exists(p, p.nodePort == 30081)', en: 'The Service `blog` opens port 30081', zh: 'Service `blog` 开放了 30081 端口', enFail: 'No Service named `blog` has `type: NodePort` and `nodePort: 30081` yet.', zhFail: '还没有名为 `blog`、带有 `type: NodePort` 和 `nodePort: 30081` 的 Service。'}
  - {id: blog-opened, cel: 'requests.exists(r, r.isBrowser && r.service == "blog" && r.status == 200 && r.body.contains("It works"))', en: 'The browser shows the blog', zh: '浏览器显示博客', enFail: 'After each change, open `worker-1:30081` again. If you see nginx''s page, check the Service''s `selector`.', zhFail: '每次修改之后，都要重新打开 `worker-1:30081`。如果看到的是 nginx 的网页，请检查 Service 的 `selector`。'}
