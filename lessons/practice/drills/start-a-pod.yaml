minutes: 1
lesson: what-is-kubernetes
version: 1.37
random: by-purpose
vary:
  pod: [shop, blog, wiki, forum]
  image: [nginx, redis, httpd]
title:
  en: Start a Pod
  zh: 启动 Pod
text:
  en: Start a Pod named `__pod__` from the image `__image__`.
  zh: 用镜像 `__image__` 启动一个名为 `__pod__` 的 Pod。
wait: 30s
goals:
  - id: running
    points: 1
    cel: containerOf(po["__pod__"]).image.matches("^__image__([:@]|$)") && isReady(po["__pod__"])
    en: The Pod `__pod__` is running the image `__image__`
    zh: Pod `__pod__` 正在运行镜像 `__image__`
explanation:
  en: '`kubectl run NAME --image=IMAGE` starts one Pod. `kubectl get pods` shows when it is running.'
  zh: '`kubectl run NAME --image=IMAGE` 启动一个 Pod。用 `kubectl get pods` 可以查看它是否已经运行。'
solutions:
  run:
    - kubectl run __pod__ --image=__image__
  tagged:
    - kubectl run --image __image__:latest __pod__
wrong:
  swapped:
    points: 0
    run:
      - kubectl run __image__ --image=__pod__
undo:
  - kubectl delete pod __pod__
