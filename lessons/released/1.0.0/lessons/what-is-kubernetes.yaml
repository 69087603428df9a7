# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  list-the-nodes/1:
  - {id: nodes-listed, history: {used: ['kubectl get nodes']}, en: 'You have listed the nodes', zh: '列出了节点', enFail: 'Type `kubectl get nodes` in the console, and press Enter.', zhFail: '在控制台输入 `kubectl get nodes`，再按回车键。'}
  run-a-container/1:
  - {id: web-runs, cel: 'po["web"].spec.containers[0].image.matches("(^|/)nginx(:|$)") && po["web"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `web` runs nginx', zh: 'Pod `web` 在运行 nginx', enFail: 'After `kubectl run web --image=nginx`, the Pod needs a few seconds to start.', zhFail: '执行 `kubectl run web --image=nginx` 之后，Pod 需要几秒钟才能启动。'}
  - {id: pods-listed, history: {used: ['kubectl get pods']}, en: 'You have listed the Pods', zh: '列出了 Pod', enFail: 'Type `kubectl get`, a space, and what you want to list.', zhFail: '输入 `kubectl get`，空一格，再写上要列出的东西。'}
  check-yourself/1: []
  your-turn/1:
  - {id: cache-runs, cel: 'po["cache"].spec.containers[0].image.matches("(^|/)redis(:|$)") && po["cache"].status.containerStatuses.exists(c, c.ready)', en: 'The Pod `cache` runs Redis', zh: 'Pod `cache` 在运行 Redis', enFail: 'The Pod needs the name `cache` and the image `redis`. It takes a few seconds to start.', zhFail: 'Pod 的名字应为 `cache`，镜像应为 `redis`。启动需要几秒钟。'}
  your-turn/2:
  - {id: cache-runs, cel: 'containerOf(po["cache"]).image.matches("(^|/)redis([:@]|$)") && isReady(po["cache"]) && commandOf(po["cache"]).join(" ").matches("^$|^--|redis-server")', en: 'The Pod `cache` runs Redis', zh: 'Pod `cache` 在运行 Redis', enFail: 'The Pod needs the name `cache` and the image `redis`. It takes a few seconds to start.', zhFail: 'Pod 的名字应为 `cache`，镜像应为 `redis`。启动需要几秒钟。'}
