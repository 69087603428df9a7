# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  pod: [shop, blog, wiki, forum]
  image: [nginx, redis, httpd]
wait: '30s'
editions:
  task/1:
  - {id: running, points: 1, cel: 'po["__pod__"].spec.containers[0].image.matches("(^|/)__image__(:|$)") && po["__pod__"].status.phase == "Running"', en: 'The Pod `__pod__` is running the image `__image__`', zh: 'Pod `__pod__` 正在运行镜像 `__image__`'}
  task/2:
  - {id: running, points: 1, cel: 'containerOf(po["__pod__"]).image.matches("^__image__([:@]|$)") && isReady(po["__pod__"])', en: 'The Pod `__pod__` is running the image `__image__`', zh: 'Pod `__pod__` 正在运行镜像 `__image__`'}
