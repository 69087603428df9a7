minutes: 2
lesson: your-first-manifest
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  typo: [imgae, images, Image]
files:
  - path: /home/learner/__app__.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: __app__
      spec:
        replicas: 2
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
                __typo__: nginx:1.30
title:
  en: Repair a manifest
  zh: 修复清单
text:
  en: The cluster rejects the manifest `__app__.yaml`. Fix the mistake in the file, and apply it.
  zh: 集群拒绝了清单 `__app__.yaml`。改正文件中的错误，然后应用它。
wait: 20s
goals:
  - id: file
    points: 1
    cel: >-
      fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0].image == "nginx:1.30" &&
      !("__typo__" in fromYaml(files["__app__.yaml"])[0].spec.template.spec.containers[0])
    en: The container in `__app__.yaml` has the key `image` in place of `__typo__`, with the value `nginx:1.30`
    zh: '`__app__.yaml` 中的容器用 `image` 键代替了 `__typo__`，值为 `nginx:1.30`'
  - id: ready
    points: 1
    cel: >-
      isReady(deploy["__app__"], 2) &&
      podSpecOf(deploy["__app__"]).containers.map(c, c.image) == ["nginx:1.30"]
    en: The Deployment `__app__` has 2 ready Pods of `nginx:1.30`
    zh: Deployment `__app__` 有 2 个运行 `nginx:1.30` 的就绪 Pod
explanation:
  en: The error of `kubectl apply -f FILE` names the unknown field, here `__typo__` instead of `image`. Correct it in the editor (the solution uses `sed` for that), and apply the file again.
  zh: '`kubectl apply -f FILE` 的报错会指出未知字段，这里是把 `image` 写成了 `__typo__`。在编辑器中改正（参考解法用 `sed` 完成这一步），再次应用即可。'
solutions:
  apply:
    - kubectl apply -f __app__.yaml
    - sed -i 's/__typo__:/image:/' __app__.yaml
    - kubectl apply -f __app__.yaml
  create:
    - sed -i 's/__typo__:/image:/' __app__.yaml
    - kubectl create -f __app__.yaml
wrong:
  not-applied:
    points: 1
    run:
      - sed -i 's/__typo__:/image:/' __app__.yaml
undo:
  - kubectl delete -f __app__.yaml
  - rm __app__.yaml
