# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
names:
  served: 'endpointslices.filter(e, e.metadata.labels["kubernetes.io/service-name"] == "shop").map(e, e.endpoints.filter(p, p.conditions.ready).size())'
  oldPod: 'po["shop-by-hand"]'
editions:
  many-projects/1:
  - {id: etcd-version, answer: {type: text, cel: 'answer.trim().matches("^v?3[.][0-9]+") && allPods.exists(p, p.spec.containers[0].image.contains("/etcd:" + answer.trim().replace("v", "")))'}, en: 'Which version does etcd have?', zh: 'etcd 的版本是多少？'}
  open-standards/1:
  - {id: web-runs, cel: 'po["web"].status.phase == "Running" && po["web"].spec.containers[0].image.endsWith("nginx:1.30")', en: 'The Pod `web` runs `nginx:1.30`', zh: 'Pod `web` 正在运行 `nginx:1.30`', enFail: 'No such Pod is running yet.', zhFail: '还没有这样的 Pod 在运行。'}
  logs-metrics-traces/1:
  - {id: pod-count, answer: {type: number, cel: 'answer == size(allPods)'}, en: 'How many Pods does the API server store?', zh: 'API 服务器保存着多少个 Pod？'}
  the-community/1: []
  your-turn/1:
  - {id: in-a-manifest, cel: 'fromYaml(files["shop.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "shop" && d.spec.replicas == 3)', en: '`shop.yaml` describes the Deployment `shop` with 3 replicas', zh: '`shop.yaml` 描述了有 3 个副本的 Deployment `shop`', enFail: 'The Deployment in the saved file also needs the image, and Pod labels that the Service selects.', zhFail: '保存的文件里，Deployment 还需要写明镜像，Pod 的标签也要能被 Service 选中。'}
  - {id: three-replicas, cel: 'deploy["shop"].status.readyReplicas == 3 && deploy["shop"].spec.template.spec.containers[0].image == "gcr.io/kuar-demo/kuard-amd64:green" && served >= 3', en: 'Its 3 Pods are endpoints of the Service', zh: '它的 3 个 Pod 都是 Service 的端点', enFail: 'Not yet. Check the image, and the endpoints in `kubectl describe service shop`.', zhFail: '还没有。请检查镜像，以及 `kubectl describe service shop` 里的端点。'}
  - {id: old-pod-is-gone, cel: '!("shop-by-hand" in po) || has(oldPod.metadata.deletionTimestamp)', en: 'The Pod `shop-by-hand` is deleted', zh: 'Pod `shop-by-hand` 已删除', enFail: 'It still exists.', zhFail: '它还存在。'}
  - {id: always-served, always: 'served >= 1', en: 'The Service always has an endpoint', zh: 'Service 始终有端点', enFail: 'For a moment, no Pod served the shop. Press *Restart this step*.', zhFail: '有一段时间没有 Pod 提供服务。请点“重做这一步”。'}
  your-turn/2:
  - {id: in-a-manifest, cel: 'fromYaml(files["shop.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "shop" && d.spec.replicas == 3 && podSpecOf(d).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green") && selects(svc["shop"].spec.selector, d.spec.template))', en: '`shop.yaml` describes the Deployment `shop` with 3 replicas', zh: '`shop.yaml` 描述了有 3 个副本的 Deployment `shop`', enFail: 'The Deployment in the saved file also needs the image, and Pod labels that the Service selects.', zhFail: '保存的文件里，Deployment 还需要写明镜像，Pod 的标签也要能被 Service 选中。'}
  - {id: three-replicas, cel: 'isReady(deploy["shop"], 3) && podSpecOf(deploy["shop"]).containers.exists(c, c.image == "gcr.io/kuar-demo/kuard-amd64:green") && selects(svc["shop"].spec.selector, deploy["shop"].spec.template) && served >= 3', en: 'Its 3 Pods are endpoints of the Service', zh: '它的 3 个 Pod 都是 Service 的端点', enFail: 'Not yet. Check the image, and the endpoints in `kubectl describe service shop`.', zhFail: '还没有。请检查镜像，以及 `kubectl describe service shop` 里的端点。'}
  - old-pod-is-gone
  - always-served
  - {id: shop-answers, request: {to: svc/shop, port: 80}, en: 'The Service answers a request', zh: 'Service 能响应请求', enFail: 'Keep the Service''s ports as they were, and the image''s own command.', zhFail: 'Service 的端口要保持原样，也不要替换镜像自带的命令。'}
