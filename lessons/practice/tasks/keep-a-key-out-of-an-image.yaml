minutes: 7
lesson: images-and-dockerfile
bullets: [D1.1]
version: 1.37
random: by-purpose
vary:
  app: [planner, invoicer, scanner]
  edition: [team, campus, premium]
  tag: ['1.4', '2.7', '3.2']
files:
  - path: /opt/src/__app__/Dockerfile
    text: |
      FROM busybox:1.36
      WORKDIR /app
      COPY sign.sh signing.key ./
      RUN sh sign.sh basic > licence.txt
      RUN rm signing.key
      CMD ["cat", "licence.txt"]
  - path: /opt/src/__app__/sign.sh
    text: |
      # Usage: sh sign.sh EDITION
      echo "Edition $1, signature $(sha256sum signing.key | cut -c1-12)"
  - path: /opt/src/__app__/signing.key
    text: |
      example-key-7c41e09b
run:
  - ssh control-plane apt-get install -y podman
wait: 10s
title: { en: Keep a key out of an image, zh: 避免把密钥留在镜像中 }
text:
  en: |
    The Dockerfile in `/opt/src/__app__` builds an image that prints a licence. An audit found the file `signing.key` in one of its layers. Change only the Dockerfile. Use `podman`, as root.

    - Use a multi-stage build, so that no layer of the final image contains the key. The build must still create the licence with `sign.sh` and the key, and the image must still print it.
    - Let the build argument `EDITION` choose the edition of the licence. Its default must be `basic`.
    - Build the edition `__edition__`, without the key in its layers, as `registry.example.com/__app__:__tag__`. Keep it on this host; do not push it.
  zh: |
    `/opt/src/__app__` 中的 Dockerfile 用于构建一个输出许可证的镜像。审计发现，镜像的某一层中有文件 `signing.key`。只能修改 Dockerfile。请以 root 身份使用 `podman`。

    - 使用多阶段构建，使最终镜像的任何一层都不含该密钥。构建时仍须用 `sign.sh` 和该密钥生成许可证，镜像仍须输出它。
    - 用构建参数 `EDITION` 选择许可证的版本，默认值必须是 `basic`。
    - 构建 `__edition__` 版本，命名为 `registry.example.com/__app__:__tag__`，其各层都不得含有密钥。把它保留在本机，不要推送。
docs:
  - url: https://kubernetes.io/docs/concepts/containers/images/
    en: Images
    zh: 镜像
goals:
  - id: sources-kept
    points: 0
    cel: >-
      machines["control-plane"].files["/opt/src/__app__/sign.sh"] == start.machines["control-plane"].files["/opt/src/__app__/sign.sh"] &&
      machines["control-plane"].files["/opt/src/__app__/signing.key"] == start.machines["control-plane"].files["/opt/src/__app__/signing.key"]
    en: '`sign.sh` and `signing.key` are unchanged'
    zh: '`sign.sh` 和 `signing.key` 未被修改'
  - id: no-key
    points: 3
    needs: [sources-kept]
    # With another key, a licence that was created outside the build has the wrong signature.
    run: >-
      ssh control-plane 'cd $(mktemp -d) && cp -r /opt/src/__app__ src && echo example-key-other > src/signing.key &&
      podman build -q -t kubarium-check -f src/Dockerfile src >/dev/null && podman save -q -o image.tar kubarium-check &&
      if grep -q example-key- image.tar; then echo A layer contains the key; else podman run --rm kubarium-check; fi'
    prints: signature 9d56954b9115$
    en: The Dockerfile creates the licence during the build. Its image prints it, and has the key in no layer
    zh: Dockerfile 在构建时生成许可证；所得镜像能输出许可证，且任何一层都不含密钥
  - id: argument
    points: 2
    needs: [sources-kept]
    run: >-
      ssh control-plane 'cd /opt/src/__app__ && podman build -q -t kubarium-default -f Dockerfile . >/dev/null &&
      podman build -q -t kubarium-trial --build-arg EDITION=trial -f Dockerfile . >/dev/null &&
      podman run --rm kubarium-default && podman run --rm kubarium-trial'
    prints: Edition basic, signature c5947d7de246\s+Edition trial, signature c5947d7de246$
    en: The build argument `EDITION` chooses the edition, and its default is `basic`
    zh: 构建参数 `EDITION` 决定版本，默认值为 `basic`
  - id: image
    points: 2
    run: >-
      ssh control-plane 'cd $(mktemp -d) && podman save -q -o image.tar registry.example.com/__app__:__tag__ &&
      if grep -q example-key- image.tar; then echo A layer contains the key; else podman run --rm --pull=never registry.example.com/__app__:__tag__; fi'
    prints: Edition __edition__, signature c5947d7de246$
    en: '`registry.example.com/__app__:__tag__` prints the licence of the edition `__edition__`, and has the key in no layer'
    zh: '`registry.example.com/__app__:__tag__` 输出 `__edition__` 版本的许可证，且任何一层都不含密钥'
explanation:
  en: |
    `RUN rm` only hides a file: the layer of the earlier `COPY` still contains it. In a multi-stage build, each `FROM` starts a new stage, and only the last stage becomes the image. Name the first with `FROM busybox:1.36 AS build`. In the second, take only the result, with `COPY --from=build`. A stage that starts from `busybox:1.36` again inherits nothing from the first, not even `WORKDIR`. A real builder's cache still has the first stage, with the key.

    `ARG EDITION=basic` declares a build argument, and `--build-arg` sets it. Declare it in the stage that uses it: an `ARG` above the first `FROM` is visible only to `FROM` lines. Never pass a key that way, because `podman history` can show it. See [Multi-stage builds](https://docs.docker.com/build/building/multi-stage/).
  zh: |
    `RUN rm` 只是把文件隐藏起来，前面 `COPY` 生成的层里仍然有它。在多阶段构建中，每条 `FROM` 开始一个新阶段，只有最后一个阶段成为镜像。用 `FROM busybox:1.36 AS build` 为第一个阶段命名，再在第二个阶段用 `COPY --from=build` 只复制结果。重新从 `busybox:1.36` 开始的阶段不会继承第一个阶段的任何内容，包括 `WORKDIR`。真实构建工具的缓存里仍然留有第一个阶段，其中含有密钥。

    `ARG EDITION=basic` 声明构建参数，`--build-arg` 设置它的值。要在使用它的阶段中声明：写在第一条 `FROM` 之前的 `ARG` 只对 `FROM` 行可见。不要用这种方式传递密钥，因为 `podman history` 可能把它显示出来。参见[多阶段构建（英文）](https://docs.docker.com/build/building/multi-stage/)。
solutions:
  two-stages:
    - &look cd /opt/src/__app__ && cat Dockerfile sign.sh
    - &stages |
      cat > Dockerfile <<'EOF'
      FROM busybox:1.36 AS build
      ARG EDITION=basic
      WORKDIR /app
      COPY sign.sh signing.key ./
      RUN sh sign.sh "$EDITION" > licence.txt
      FROM busybox:1.36
      WORKDIR /app
      COPY --from=build /app/licence.txt ./
      CMD ["cat", "licence.txt"]
      EOF
    - &build sudo podman build --build-arg EDITION=__edition__ -t registry.example.com/__app__:__tag__ .
    - sudo podman run --rm registry.example.com/__app__:__tag__
  copy-the-cleaned-stage:
    - *look
    - sed -i 's/basic/${EDITION}/; s/^WORKDIR/ARG EDITION\n&/; s/^FROM/ARG EDITION=basic\n&/' Dockerfile
    - printf 'FROM alpine\nCOPY --from=0 /app /data\nENTRYPOINT cat /data/licence.txt\n' >> Dockerfile
    - *build
wrong:
  second-stage-on-the-first:
    points: 2
    run: [*look, *stages, "sed -i 's/^FROM busybox:1.36$/FROM build/; s/^COPY --from.*/RUN rm signing.key/' Dockerfile", *build]
  argument-outside-the-stage:
    points: 3
    run: [*look, *stages, "sed -i '/^ARG/d; 1s/^/ARG EDITION=basic\\n/' Dockerfile", *build]
  signed-outside-the-build:
    points: 2
    run:
      - *look
      - sh sign.sh __edition__ > licence.txt
      - printf 'FROM busybox:1.36\nCOPY licence.txt /\nCMD cat /licence.txt\n' > Dockerfile
      - *build
undo:
  - rm Dockerfile signing.key
  - sudo podman rmi registry.example.com/__app__:__tag__
