minutes: 6
lesson: images-and-dockerfile
bullets: [D1.1]
version: 1.37
random: by-purpose
vary:
  app: [exporter, reporter, archiver]
  tag: ['2.1', '3.4', '1.8']
  format: [json, yaml, xml]
  uid: { from: 1201, to: 1209 }
files:
  - path: /opt/src/__app__/Dockerfile
    text: |
      FROM busybox:1.36
      ENV OUTPUT_FORMAT=csv
      COPY run.sh /app/run.sh
      RUN chmod 755 /app/run.sh
      CMD ["/app/run.sh"]
  - path: /opt/src/__app__/run.sh
    text: |
      #!/bin/sh
      echo "Writing $OUTPUT_FORMAT as user $(id -u)"
run:
  - ssh control-plane apt-get install -y podman
wait: 10s
title: { en: Build and export an image, zh: 构建并导出镜像 }
text:
  en: |
    The source of an image is in `/opt/src/__app__`. Use `podman`, as root.

    - Change the Dockerfile so that the environment variable `OUTPUT_FORMAT` is `__format__`, and the image's command runs with the user ID `__uid__`.
    - Build the image as `registry.example.com/tools/__app__:__tag__`. Keep it on this host; do not push it.
    - Save the image, with that name, to the archive `/opt/answers/__app__.tar`.
  zh: |
    某个镜像的源文件位于 `/opt/src/__app__`。请以 root 身份使用 `podman`。

    - 修改 Dockerfile，使环境变量 `OUTPUT_FORMAT` 为 `__format__`，并让镜像的命令以用户 ID `__uid__` 运行。
    - 构建镜像并命名为 `registry.example.com/tools/__app__:__tag__`。把它保留在本机，不要推送。
    - 把镜像连同该名称保存到归档文件 `/opt/answers/__app__.tar`。
docs:
  - url: https://kubernetes.io/docs/concepts/containers/images/
    en: Images
    zh: 镜像
goals:
  - id: dockerfile
    points: 2
    run: |
      ssh control-plane podman build -q -t kubarium-check -f /opt/src/__app__/Dockerfile /opt/src/__app__ >/dev/null &&
      ssh control-plane 'podman run --rm --entrypoint sh kubarium-check -c "echo OUTPUT_FORMAT: \$OUTPUT_FORMAT; echo UID: \$(id -u)"'
    values:
      OUTPUT_FORMAT: '__format__'
      UID: '__uid__'
    en: The Dockerfile builds an image with `OUTPUT_FORMAT` set to `__format__`, and the user `__uid__`
    zh: 用该 Dockerfile 构建的镜像中，`OUTPUT_FORMAT` 为 `__format__`，用户为 `__uid__`
  - id: image
    points: 3
    run: ssh control-plane podman run --rm --pull=never registry.example.com/tools/__app__:__tag__
    prints: Writing __format__ as user __uid__$
    en: The image `registry.example.com/tools/__app__:__tag__` runs with `__format__` as the user `__uid__`
    zh: 镜像 `registry.example.com/tools/__app__:__tag__` 以用户 `__uid__` 运行，输出格式为 `__format__`
  - id: archive
    points: 2
    run: ssh control-plane 'podman load -q -i /opt/answers/__app__.tar && podman run --rm --pull=never registry.example.com/tools/__app__:__tag__'
    prints: '[\s,]registry\.example\.com/tools/__app__:__tag__[\s,][\s\S]*Writing __format__ as user __uid__$'
    en: '`/opt/answers/__app__.tar` contains that image, with its name'
    zh: '`/opt/answers/__app__.tar` 包含该镜像及其名称'
explanation:
  en: |
    `ENV` sets a variable in the image, and `USER` sets the user of every later `RUN` and of the container. So `USER` must follow `RUN chmod`, which needs root. `podman save` writes an image with its layers, and with its name if you select it by name; `podman export` writes only a container's files. Run the image once before you save it. Podman keeps separate images for each user, so use `sudo` for every `podman` command. See [Images](https://kubernetes.io/docs/concepts/containers/images/) and [podman save](https://docs.podman.io/en/latest/markdown/podman-save.1.html).
  zh: |
    `ENV` 在镜像中设置变量，`USER` 决定其后每条 `RUN` 以及容器所用的用户。`RUN chmod` 需要 root 权限，所以 `USER` 必须写在它后面。`podman save` 保存镜像及其各层，按名称指定镜像时还会保存名称；`podman export` 只导出容器的文件。保存之前，先运行一次镜像。Podman 为每个用户单独存放镜像，所以每条 `podman` 命令都要加 `sudo`。参见[镜像](https://kubernetes.io/zh-cn/docs/concepts/containers/images/)和 [podman save](https://docs.podman.io/en/latest/markdown/podman-save.1.html)。
solutions:
  build:
    - cd /opt/src/__app__ && cat Dockerfile
    - sed -i 's/=csv/=__format__/' Dockerfile
    - echo 'USER __uid__' >> Dockerfile
    - sudo podman build -t registry.example.com/tools/__app__:__tag__ .
    - sudo podman run --rm registry.example.com/tools/__app__:__tag__
    - sudo podman save -o /opt/answers/__app__.tar registry.example.com/tools/__app__:__tag__
  tag-later:
    - printf 'ARG FORMAT=__format__\nENV OUTPUT_FORMAT="$FORMAT"\nUSER __uid__:__uid__\n' >> /opt/src/__app__/Dockerfile
    - sudo podman build -t draft /opt/src/__app__
    - sudo podman tag draft registry.example.com/tools/__app__:__tag__
    - sudo podman save --format oci-archive registry.example.com/tools/__app__:__tag__ > /opt/answers/__app__.tar
wrong:
  saved-by-id:
    points: 5
    run:
      - printf 'ENV OUTPUT_FORMAT=__format__\nUSER __uid__\n' >> /opt/src/__app__/Dockerfile
      - sudo podman save -o /opt/answers/__app__.tar $(sudo podman build -q -t registry.example.com/tools/__app__:__tag__ /opt/src/__app__)
  built-before-the-change:
    points: 2
    run:
      - sudo podman build -t registry.example.com/tools/__app__:__tag__ /opt/src/__app__
      - printf 'ENV OUTPUT_FORMAT=__format__\nUSER __uid__\n' >> /opt/src/__app__/Dockerfile
      - sudo podman save -o /opt/answers/__app__.tar registry.example.com/tools/__app__:__tag__
undo:
  - rm -f /opt/answers/__app__.tar /opt/src/__app__/Dockerfile
  - sudo podman rmi registry.example.com/tools/__app__:__tag__
