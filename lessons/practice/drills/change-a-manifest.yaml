minutes: 2
lesson: your-first-manifest
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 4}
files:
  - path: /home/learner/__app__.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: __app__
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: __app__
        template:
          metadata:
            labels:
              app: __app__
          spec:
            containers:
              - name: nginx
                image: nginx:1.30
run:
  - kubectl apply -f __app__.yaml
until: deploy["__app__"].status.readyReplicas == 1
title:
  en: Change a manifest and apply it
  zh: 修改并应用清单
text:
  en: The Deployment `__app__` needs __n__ replicas. Change its manifest, `__app__.yaml`, and apply it.
  zh: Deployment `__app__` 需要 __n__ 个副本。修改它的清单 `__app__.yaml` 并应用。
wait: 20s
goals:
  - id: file
    points: 1
    cel: fromYaml(files["__app__.yaml"])[0].spec.replicas == __n__
    en: '`__app__.yaml` asks for __n__ replicas'
    zh: '`__app__.yaml` 中的副本数是 __n__'
  - id: ready
    points: 1
    cel: >-
      isReady(deploy["__app__"], __n__) &&
      podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"]
    en: The Deployment `__app__` has __n__ ready Pods of `nginx:1.30`
    zh: Deployment `__app__` 有 __n__ 个运行 `nginx:1.30` 的就绪 Pod
explanation:
  en: Change `replicas` in the editor (the solution uses `sed` for that), then run `kubectl apply -f FILE`. With `kubectl scale` alone, the next apply would restore the old number.
  zh: 在编辑器中修改 `replicas`（参考解法用 `sed` 完成这一步），再运行 `kubectl apply -f FILE`。如果只用 `kubectl scale`，下次应用清单时副本数又会变回去。
solutions:
  apply:
    - "sed -i 's/replicas: 1/replicas: __n__/' __app__.yaml"
    - kubectl apply -f __app__.yaml
  replace:
    - sed -i '/replicas/s/1/__n__/' __app__.yaml
    - kubectl replace -f __app__.yaml
wrong:
  only-scaled:
    points: 1
    run:
      - kubectl scale deployment __app__ --replicas=__n__
undo:
  - "sed -i 's/replicas: __n__/replicas: 1/' __app__.yaml"
  - kubectl apply -f __app__.yaml
