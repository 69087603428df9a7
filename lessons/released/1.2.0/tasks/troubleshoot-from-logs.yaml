# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
wait: '30s'
repair: true
editions:
  challenges.half-a-shop/2:
  - {id: both-serve, cel: 'isReady(deploy["shop"]) && ["shop", "admin"].all(part, (part == "shop" ? podsOf(deploy["shop"]) : pods).exists(p, isReady(p) && p.spec.containers.exists(c, (part == "shop" ? c.name != "admin" : c.name == part || p.metadata.name.contains(part)) && c.image.contains("nginx") && (c.command + c.args).join(" ").matches("^$|nginx( |$)"))))', en: '`shop` and `admin` both run nginx and are ready, in one Pod or in two', zh: '`shop` 和 `admin` 都运行 nginx 并已就绪，在不在同一个 Pod 里都可以', points: 3, needs: []}
  - {id: new-pods-work, about: cause, trial: ['kubectl delete pods --all -n default'], cel: 'isReady(deploy["shop"])', en: 'The repair also works for new Pods', zh: '修复对新建的 Pod 同样有效', points: 3, needs: [both-serve]}
