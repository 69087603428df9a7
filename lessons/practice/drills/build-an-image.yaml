minutes: 1
lesson: images-and-dockerfile
bullets: [D1.1]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  tag: [v2, v3, v4]
files:
  - path: /home/learner/__app__/Dockerfile
    text: |
      FROM nginx:1.30-alpine
      COPY index.html /usr/share/nginx/html/
  - path: /home/learner/__app__/index.html
    text: |
      Welcome to the __app__
title:
  en: Build an image
  zh: 构建镜像
text:
  en: Use Docker to build the image `learner/__app__:__tag__` from the directory `~/__app__`.
  zh: 用 Docker 从目录 `~/__app__` 构建镜像 `learner/__app__:__tag__`。
wait: 15s
goals:
  - id: page
    points: 0
    run: docker run --rm learner/__app__:__tag__ cat /usr/share/nginx/html/index.html
    prints: ^Welcome to the __app__$
    en: The image contains the page from `~/__app__`
    zh: 镜像中包含 `~/__app__` 里的网页
  - id: image
    points: 1
    needs: [page]
    run: docker history learner/__app__:__tag__
    prints: COPY index\.html
    en: Docker has the image `learner/__app__:__tag__`, built from that Dockerfile
    zh: Docker 中有根据该 Dockerfile 构建的镜像 `learner/__app__:__tag__`
explanation:
  en: '`docker build -t NAME:TAG DIRECTORY` builds an image from the Dockerfile in a directory. Without a tag, the image gets the tag `latest`.'
  zh: '`docker build -t NAME:TAG DIRECTORY` 根据目录中的 Dockerfile 构建镜像。不指定标签时，镜像的标签是 `latest`。'
solutions:
  build:
    - docker build -t learner/__app__:__tag__ ~/__app__
  tag:
    - cd __app__ && docker build -t draft .
    - docker tag draft learner/__app__:__tag__
wrong:
  no-tag:
    points: 0
    run:
      - docker build -t learner/__app__ __app__
  other-context:
    points: 0
    run:
      - echo test > index.html
      - docker build -t learner/__app__:__tag__ -f __app__/Dockerfile .
undo:
  - docker rmi learner/__app__:__tag__
