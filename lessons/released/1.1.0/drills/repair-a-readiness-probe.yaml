# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4], replace: {v1.33.0: {'1.30': '1.27'}, v1.33.1: {'1.30': '1.27'}}}
vary:
  app: [shop, blog, wiki, forum]
wait: '20s'
editions:
  task/3:
  - {id: probe, points: 0, forbid: [probe, program, arguments], en: 'The container runs the same server, and still has a readiness probe that connects to it', zh: '容器仍运行原来的服务器，且仍有连接该服务器的就绪探针'}
  - {id: ready, points: 1, needs: [probe], cel: 'isReady(deploy["__app__"]) && [containerOf(deploy["__app__"]).readinessProbe].all(p, !has(p.httpGet) || portOf(deploy["__app__"], p.httpGet.port) == 80)', en: 'The new Pod of `__app__` is ready', zh: '`__app__` 的新 Pod 已就绪'}
