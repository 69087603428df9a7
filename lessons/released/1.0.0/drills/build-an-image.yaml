# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.33.0, v1.33.1, v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
  tag: [v2, v3, v4]
wait: '15s'
editions:
  task/1:
  - {id: image, points: 1, run: 'docker history learner/__app__:__tag__', prints: 'COPY index\.html', en: 'Docker has the image `learner/__app__:__tag__`, built from that Dockerfile', zh: 'Docker 中有根据该 Dockerfile 构建的镜像 `learner/__app__:__tag__`'}
  task/2:
  - {id: page, points: 0, run: 'docker run --rm learner/__app__:__tag__ cat /usr/share/nginx/html/index.html', prints: '^Welcome to the __app__$', en: 'The image contains the page from `~/__app__`', zh: '镜像中包含 `~/__app__` 里的网页'}
  - {id: image, points: 1, needs: [page], run: 'docker history learner/__app__:__tag__', prints: 'COPY index\.html', en: 'Docker has the image `learner/__app__:__tag__`, built from that Dockerfile', zh: 'Docker 中有根据该 Dockerfile 构建的镜像 `learner/__app__:__tag__`'}
