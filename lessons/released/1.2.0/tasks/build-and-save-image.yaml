# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [exporter, reporter, archiver]
  tag: ['2.1', '3.4', '1.8']
  format: [json, yaml, xml]
  uid: {from: 1201, to: 1209}
wait: '10s'
editions:
  task/3:
  - {id: dockerfile, points: 2, run: "ssh control-plane podman build -q -t kubarium-check -f /opt/src/__app__/Dockerfile /opt/src/__app__ >/dev/null &&\nssh control-plane 'podman run --rm --entrypoint sh kubarium-check -c \"echo OUTPUT_FORMAT: \\$OUTPUT_FORMAT; echo UID: \\$(id -u)\"'\n", values: {'OUTPUT_FORMAT': '__format__', UID: '__uid__'}, en: 'The Dockerfile builds an image with `OUTPUT_FORMAT` set to `__format__`, and the user `__uid__`', zh: '用该 Dockerfile 构建的镜像中，`OUTPUT_FORMAT` 为 `__format__`，用户为 `__uid__`'}
  - {id: image, points: 3, run: 'ssh control-plane podman run --rm --pull=never registry.example.com/tools/__app__:__tag__', prints: 'Writing __format__ as user __uid__$', en: 'The image `registry.example.com/tools/__app__:__tag__` runs with `__format__` as the user `__uid__`', zh: '镜像 `registry.example.com/tools/__app__:__tag__` 以用户 `__uid__` 运行，输出格式为 `__format__`'}
  - {id: archive, points: 2, run: 'ssh control-plane ''podman load -q -i /opt/answers/__app__.tar && podman run --rm --pull=never registry.example.com/tools/__app__:__tag__''', prints: '[\s,]registry\.example\.com/tools/__app__:__tag__[\s,][\s\S]*Writing __format__ as user __uid__$', en: '`/opt/answers/__app__.tar` contains that image, with its name', zh: '`/opt/answers/__app__.tar` 包含该镜像及其名称'}
