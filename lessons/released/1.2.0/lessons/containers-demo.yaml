# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  build/1:
  - {id: built, cel: 'builds.exists(b, "learner/shop:v2" in b.names && b.built == 1)', en: 'The image `learner/shop:v2` exists', zh: '镜像 `learner/shop:v2` 已存在'}
  run/1:
  - {id: running, cel: 'isReady(po["shop-a"]) && isReady(po["shop-b"])', en: 'Both containers run', zh: '两个容器都在运行'}
  kernel/1:
  - {id: printed, cel: 'files["kernel.txt"].contains(".")', en: 'A container has printed its kernel version', zh: '容器已输出内核版本'}
  processes/1:
  - {id: listed, history: {used: [ps]}, en: 'The machine''s processes are listed', zh: '已列出机器上的进程'}
  change-a-file/1:
  - {id: changed, cel: 'containers.exists(c, c.pod == "shop-a" && c.files["/usr/share/nginx/html/index.html"].contains("free"))', holdFor: '2s', en: 'The page in `shop-a` has changed', zh: '`shop-a` 里的页面已修改'}
  restart/1:
  - {id: restarted, cel: 'po["shop-a"].status.containerStatuses.exists(c, c.ready && c.restartCount > 0)', en: 'The container has restarted', zh: '容器已重启'}
  orchestrate/1:
  - {id: four-run, cel: 'isReady(deploy["shop"], 4)', en: 'Four Pods are ready', zh: '四个 Pod 已就绪'}
