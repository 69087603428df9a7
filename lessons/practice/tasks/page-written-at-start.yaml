minutes: 6
lesson: init-containers-and-sidecars
bullets: [D1.3, D1.4]
version: 1.37
random: by-purpose
vary:
  ns: [campaigns, outreach, newsroom]
  app: [landing, teaser, signup]
  words: [Served by, Hello from, Rendered on]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: ConfigMap, metadata: { name: placeholder, namespace: __ns__ }, data: { index.html: "Coming soon\n" } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      replicas: 2
      template:
        spec:
          containers:
            - { image: 'nginx:1.30', volumeMounts: [{ name: placeholder, mountPath: /usr/share/nginx/html }] }
          volumes: [{ name: placeholder, configMap: { name: placeholder } }]
until: 'allDeployments.exists(d, d.metadata.name == "__app__" && d.status.readyReplicas == 2)'
wait: 30s
title: { en: Prepare a page before the server starts, zh: 在服务器启动前生成网页 }
text:
  en: |
    The Deployment `__app__` in the namespace `__ns__` serves a placeholder page. Each of its 2 Pods must serve a page of its own instead.

    - Add an `emptyDir` volume `site`, and mount it in the container `nginx` at `/usr/share/nginx/html`.
    - Add an init container `render` with the image `busybox:1.36`, which mounts that volume too.
    - The init container writes `index.html` with the single line `__words__ POD`, where `POD` is the name of its Pod.
  zh: |
    命名空间 `__ns__` 中的 Deployment `__app__` 目前提供的是占位网页。请让它的 2 个 Pod 各自提供自己的网页。

    - 添加 `emptyDir` 卷 `site`，并挂载到容器 `nginx` 的 `/usr/share/nginx/html`。
    - 添加 Init 容器 `render`，镜像为 `busybox:1.36`，同样挂载该卷。
    - 该 Init 容器写入 `index.html`，内容只有一行 `__words__ POD`，其中 `POD` 是所在 Pod 的名称。
docs:
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-initialization/
    en: Configure Pod Initialization
    zh: 配置 Pod 初始化
  - url: https://kubernetes.io/docs/concepts/containers/container-environment/
    en: Container Environment
    zh: 容器环境
goals:
  - id: volume
    points: 2
    cel: >-
      mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html", "nginx").name == "site" &&
      mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html", "nginx").sources == ["emptyDir"] &&
      mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html", "nginx").mountPath == "/usr/share/nginx/html"
    en: '`nginx` mounts the `emptyDir` volume `site` at `/usr/share/nginx/html`'
    zh: '`nginx` 把 `emptyDir` 卷 `site` 挂载在 `/usr/share/nginx/html`'
  - id: init-container
    points: 2
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec: { template: { spec: { initContainers: [{ name: render, image: 'busybox:1.36', volumeMounts: [{ name: site }] }] } } }
      status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 }
    en: 2 Pods are ready with the init container `render`, which runs `busybox:1.36` and mounts `site`
    zh: 2 个 Pod 已就绪，其 Init 容器 `render` 运行 `busybox:1.36` 并挂载了 `site`
  - id: new-pod
    points: 0
    run: |
      kubectl -n __ns__ rollout restart deployment __app__ >/dev/null &&
      kubectl -n __ns__ rollout status deployment __app__ --timeout=40s >/dev/null && sleep 3 &&
      kubectl -n __ns__ exec deployment/__app__ -c nginx -- curl -sS -m 3 127.0.0.1
    prints: ^__words__ __app__-[a-z0-9]+-[a-z0-9]{5}$
    en: A new Pod serves a page with its name
    zh: 新建的 Pod 能提供带有自己名称的网页
  - id: page
    points: 2
    needs: [init-container, new-pod]
    cel: >-
      podSpecOf(allDeployments.byName("__ns__", "__app__")).containers.all(c, !has(c.lifecycle) || !has(c.lifecycle.postStart)) &&
      !commandOf(allDeployments.byName("__ns__", "__app__"), "nginx").join(" ").contains("index.html") &&
      runningContainersOf(allDeployments.byName("__ns__", "__app__")).filter(c, c.name == "nginx").all(c,
      c.files["/usr/share/nginx/html/index.html"].trim() == "__words__ " + c.pod)
    en: In each Pod, the init container has written `__words__` and the Pod's name to `index.html`
    zh: 在每个 Pod 中，Init 容器都已把 `__words__` 加上该 Pod 的名称写入 `index.html`
explanation:
  en: |
    An init container runs to completion before the other containers start, and an `emptyDir` volume passes its files to them. The new mount must replace the ConfigMap's, because two volumes cannot have the same mount path. A Pod's hostname is its name; the downward API (`metadata.name`) gives it too. Redirection needs `sh -c`, and the manifest must reach the API server with `$(hostname)` unexpanded, so quote the delimiter of a heredoc. With `kubectl edit`, no shell reads the text: add `initContainers` beside the Deployment's `containers`, and change the volume and its mount. See [Configure Pod Initialization](https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-initialization/).
  zh: |
    Init 容器运行结束后，其他容器才会启动，`emptyDir` 卷可以把它生成的文件交给这些容器。两个卷不能使用相同的挂载路径，所以新的挂载必须取代 ConfigMap 的挂载。Pod 的主机名就是它的名称，也可以通过 Downward API（`metadata.name`）获得。重定向需要 `sh -c`；清单中的 `$(hostname)` 不能被本机的 Shell 提前展开，所以 heredoc 的定界符要加引号。用 `kubectl edit` 则不经过 Shell：在 Deployment 中添加与 `containers` 同级的 `initContainers`，再修改卷及其挂载。参阅[配置 Pod 初始化](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/configure-pod-initialization/)。
solutions:
  hostname:
    - k -n __ns__ describe deployment __app__
    - |
      cat > patch.yaml <<'EOF'
      spec:
        template:
          spec:
            initContainers:
            - name: render
              image: busybox:1.36
              command: [sh, -c, 'echo "__words__ $(hostname)" > /site/index.html']
              volumeMounts:
              - name: site
                mountPath: /site
            containers:
            - name: nginx
              volumeMounts:
              - name: site
                mountPath: /usr/share/nginx/html
            volumes:
            - name: site
              emptyDir: {}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
  downward-api:
    - >-
      k -n __ns__ patch deployment __app__ --type=merge -p 'spec: {template: {spec: {volumes: [{name: site, emptyDir: {medium: Memory}}],
      containers: [{name: nginx, image: "nginx:1.30", volumeMounts: [{name: site, mountPath: /usr/share/nginx/html/}]}],
      initContainers: [{name: render, image: "busybox:1.36", env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],
      command: [sh, -c, "echo __words__ $(POD) > /w/index.html"], volumeMounts: [{name: site, mountPath: /w}]}]}}}'
    - k -n __ns__ run nginx --image=nginx
wrong:
  expanded-on-the-host:
    points: 4
    run:
      - >-
        k -n __ns__ patch deployment __app__ -p "spec: {template: {spec: {volumes: [{name: site, emptyDir: {}}],
        containers: [{name: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}],
        initContainers: [{name: render, image: 'busybox:1.36', command: [sh, -c, 'echo __words__ $(hostname) > /w/index.html'], volumeMounts: [{name: site, mountPath: /w}]}]}}}"
  never-exits:
    points: 2
    run:
      - >-
        k -n __ns__ patch deployment __app__ -p 'spec: {template: {spec: {volumes: [{name: site, emptyDir: {}}],
        containers: [{name: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}],
        initContainers: [{name: render, image: "busybox:1.36", command: [sh, -c, "echo __words__ $(hostname) > /w/index.html; sleep 3600"], volumeMounts: [{name: site, mountPath: /w}]}]}}}'
undo:
  - k -n __ns__ rollout undo deployment __app__ --to-revision=1
