# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
editions:
  any-image/1:
  - {id: stranger-runs, cel: 'isReady(po["stranger"])', en: 'The Pod `stranger` runs', zh: 'Pod `stranger` 正在运行'}
  warn-first/1:
  - {id: warns, cel: 'podAdmission("default", {"containers": ["nginx:1.30"]}) == "Warn"', en: 'An untrusted image gets a warning', zh: '不可信的镜像会收到警告', enFail: 'This needs both the policy and its binding, with the action `Warn`.', zhFail: '策略和绑定缺一不可，且绑定的动作应为 `Warn`。'}
  - {id: tested, history: {used: ['kubectl run']}, en: 'You have tested it with `kubectl run`', zh: '已用 `kubectl run` 测试'}
  deny/1:
  - {id: denies, cel: 'podAdmission("default", {"containers": ["nginx:1.30"]}) == "Deny"', en: 'Untrusted images such as `nginx:1.30` are refused in `default`', zh: '`default` 拒绝 `nginx:1.30` 等不可信的镜像'}
  replace-a-pod/1:
  - {id: moved, cel: 'containerOf(deploy["web"]).image == "public.ecr.aws/docker/library/nginx:1.30" && isReady(deploy["web"], 2)', en: '`web` has 2 ready Pods with the trusted image', zh: '`web` 有 2 个使用可信镜像的就绪 Pod'}
  - {id: denies, cel: 'podAdmission("default", {"containers": ["nginx:1.30"]}) == "Deny"', en: 'The binding for `default` still says `Deny`', zh: '`default` 的绑定仍然是 `Deny`'}
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
  all-containers/1:
  - {id: init-denied, cel: 'podAdmission("default", {"containers": ["public.ecr.aws/docker/library/nginx:1.30"], "initContainers": ["busybox:1.36"]}) == "Deny"', en: 'An untrusted init container is refused', zh: '不可信的 Init 容器被拒绝', enFail: 'The applied policy must check `initContainers`, with exactly this spelling.', zhFail: '已应用的策略必须检查 `initContainers`，注意拼写和大小写。'}
  - {id: debug-denied, cel: 'podAdmission("default", {"containers": ["public.ecr.aws/docker/library/nginx:1.30"]}, {"ephemeralContainers": ["busybox:1.36"]}) == "Deny"', en: 'An untrusted ephemeral container is refused', zh: '不可信的临时容器被拒绝', enFail: 'The field is `ephemeralContainers`, with a capital C. The resource has only small letters.', zhFail: '字段名是 `ephemeralContainers`，其中 C 大写；资源名则全部小写。'}
  - {id: trusted-allowed, cel: '[["public.ecr.aws/docker/library/nginx:1.30"], ["public.ecr.aws/docker/library/busybox:1.36"]].all(good, podAdmission("default", {"containers": good}) != "Deny" && podAdmission("default", {"containers": good, "initContainers": good}) != "Deny" && podAdmission("default", {"containers": good}, {"ephemeralContainers": good}) != "Deny")', en: 'Trusted images are still allowed', zh: '可信的镜像仍被允许'}
  your-turn/1:
  - {id: no-lookalikes, cel: '[["public.ecr.aws/docker-fans/nginx:1.30"], ["public.ecr.aws/docker2/nginx:1.30"], ["example.com/public.ecr.aws/docker/library/nginx:1.30"]].all(bad, [["public.ecr.aws/docker/library/nginx:1.30"]].all(good, podAdmission("default", {"containers": good + bad}) == "Deny" && podAdmission("default", {"containers": good, "initContainers": bad}) == "Deny" && podAdmission("default", {"containers": good}, {"ephemeralContainers": bad}) == "Deny"))', en: 'Names that only look trusted are refused', zh: '仿冒的镜像名被拒绝', enFail: 'Every image, in all three lists, must start with the registry and the whole name of the account.', zhFail: '三个列表中的每个镜像，都必须以仓库地址和完整的账号名开头。'}
  - {id: everywhere, cel: '["default", "shop", "created-later", "kube-public", "kube-node-lease"].all(n, [["nginx:1.30"], ["ghcr.io/stranger/tool:1.0"], ["registry.k8s.io/pause:3.10"]].all(bad, podAdmission(n, {"containers": bad}) == "Deny" && podAdmission(n, {"containers": ["public.ecr.aws/docker/library/nginx:1.30"]}, {"containers": bad}) == "Deny"))', en: 'The rule holds in `default`, `shop`, and empty or new namespaces', zh: '规则在 `default`、`shop` 以及空的和新建的命名空间中生效', enFail: 'All other registries must be refused there, when a Pod is created or updated.', zhFail: '在这些命名空间中创建或更新 Pod 时，其他仓库都必须被拒绝。'}
  - {id: system-allowed, cel: 'start.allPods.filter(p, p.metadata.namespace.startsWith("kube-")).all(p, podAdmission(p.metadata.namespace, {"containers": p.spec.containers.map(c, c.image), "initContainers": p.spec.initContainers.map(c, c.image)}) != "Deny")', en: 'The cluster''s own Pods can be replaced', zh: '集群自身的 Pod 可以重建'}
  - trusted-allowed
  - {id: none-failed, cel: 'visitors.failed == 0', en: 'No request has failed', zh: '没有请求失败'}
