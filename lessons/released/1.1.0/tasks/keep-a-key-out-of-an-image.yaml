# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [planner, invoicer, scanner]
  edition: [team, campus, premium]
  tag: ['1.4', '2.7', '3.2']
wait: '10s'
editions:
  task/1:
  - {id: sources-kept, points: 0, cel: 'machines["control-plane"].files["/opt/src/__app__/sign.sh"] == start.machines["control-plane"].files["/opt/src/__app__/sign.sh"] && machines["control-plane"].files["/opt/src/__app__/signing.key"] == start.machines["control-plane"].files["/opt/src/__app__/signing.key"]', en: '`sign.sh` and `signing.key` are unchanged', zh: '`sign.sh` 和 `signing.key` 未被修改'}
  - {id: no-key, points: 3, needs: [sources-kept], run: 'ssh control-plane ''cd $(mktemp -d) && cp -r /opt/src/__app__ src && echo example-key-other > src/signing.key && podman build -q -t kubarium-check -f src/Dockerfile src >/dev/null && podman save -q -o image.tar kubarium-check && if grep -q example-key- image.tar; then echo A layer contains the key; else podman run --rm kubarium-check; fi''', prints: 'signature 9d56954b9115$', en: 'The Dockerfile creates the licence during the build. Its image prints it, and has the key in no layer', zh: 'Dockerfile 在构建时生成许可证；所得镜像能输出许可证，且任何一层都不含密钥'}
  - {id: argument, points: 2, needs: [sources-kept], run: 'ssh control-plane ''cd /opt/src/__app__ && podman build -q -t kubarium-default -f Dockerfile . >/dev/null && podman build -q -t kubarium-trial --build-arg EDITION=trial -f Dockerfile . >/dev/null && podman run --rm kubarium-default && podman run --rm kubarium-trial''', prints: 'Edition basic, signature c5947d7de246\s+Edition trial, signature c5947d7de246$', en: 'The build argument `EDITION` chooses the edition, and its default is `basic`', zh: '构建参数 `EDITION` 决定版本，默认值为 `basic`'}
  - {id: image, points: 2, run: 'ssh control-plane ''cd $(mktemp -d) && podman save -q -o image.tar registry.example.com/__app__:__tag__ && if grep -q example-key- image.tar; then echo A layer contains the key; else podman run --rm --pull=never registry.example.com/__app__:__tag__; fi''', prints: 'Edition __edition__, signature c5947d7de246$', en: '`registry.example.com/__app__:__tag__` prints the licence of the edition `__edition__`, and has the key in no layer', zh: '`registry.example.com/__app__:__tag__` 输出 `__edition__` 版本的许可证，且任何一层都不含密钥'}
