minutes: 2
lesson: one-too-many
bullets: [D1.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  n: {from: 2, to: 5}
  image: [nginx:1.30, nginx:1.31, httpd:2.4]
title:
  en: Generate a manifest
  zh: 生成清单
text:
  en: Write the manifest of a Deployment `__app__` with __n__ replicas of `__image__` to `~/__app__.yaml`. Do not create the Deployment.
  zh: 把一个 Deployment 的清单写入 `~/__app__.yaml`：名称为 `__app__`，镜像为 `__image__`，__n__ 个副本。不要创建这个 Deployment。
wait: 15s
goals:
  - id: valid
    points: 0
    run: kubectl apply --dry-run=server -f ~/__app__.yaml
    en: The API server accepts `__app__.yaml` in a dry run
    zh: API 服务器在试运行中接受 `__app__.yaml`
  - id: not-created
    points: 0
    never: '"__app__" in deploy'
    en: The Deployment `__app__` was never created
    zh: 从未创建过 Deployment `__app__`
  - id: file
    points: 1
    needs: [valid, not-created]
    cel: >-
      fromYaml(files["__app__.yaml"]).exists(d, d.kind == "Deployment" && d.metadata.name == "__app__" &&
      d.spec.replicas == __n__ && d.spec.template.spec.containers.map(c, c.image) == ["__image__"])
    en: '`__app__.yaml` describes the Deployment `__app__` with __n__ replicas of `__image__`'
    zh: '`__app__.yaml` 描述了 Deployment `__app__`，镜像为 `__image__`，有 __n__ 个副本'
explanation:
  en: With `--dry-run=client -o yaml`, `kubectl create deployment` prints the manifest and creates nothing. `>` saves that output in a file.
  zh: 加上 `--dry-run=client -o yaml` 后，`kubectl create deployment` 只输出清单，不创建任何对象。`>` 把输出保存到文件中。
solutions:
  dry-run:
    - kubectl create deployment __app__ --image=__image__ --replicas=__n__ --dry-run=client -o yaml > ~/__app__.yaml
  edited:
    - "kubectl create deploy __app__ --image=__image__ --dry-run=client -o yaml | sed 's/replicas: 1/replicas: __n__/' > __app__.yaml"
wrong:
  created:
    points: 0
    run:
      - kubectl create deployment __app__ --image=__image__ --replicas=__n__ -o yaml > __app__.yaml
  other-version:
    points: 0
    run:
      - kubectl create deployment __app__ --image=__image__ --replicas=__n__ --dry-run=client -o yaml | sed s,apps/v1,v1, > __app__.yaml
undo:
  - rm __app__.yaml
