# Written by `kubarium lesson freeze`. Do not edit.
world: {name: 'three-nodes@1.37.4', seed: 1, accepts: [v1.37.0, v1.37.1, v1.37.2, v1.37.3, v1.37.4]}
vary:
  app: [shop, blog, wiki, forum]
wait: '15s'
editions:
  task/1:
  - {id: selects, points: 0, cel: 'svc["__app__"].spec.selector == {"app": "web"}', en: 'The Service selects the label that the Deployment gives its Pods', zh: 'Service 选择的是 Deployment 给 Pod 设置的标签'}
  - {id: answers, points: 1, needs: [selects], request: {to: 'svc/__app__', port: 80, body: Welcome}, en: 'The Service `__app__` answers on port `80`', zh: 'Service `__app__` 在 `80` 端口上有响应'}
