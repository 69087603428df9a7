minutes: 5
lesson: configmaps
bullets: [A3.2]
version: 1.37
random: by-purpose
vary:
  ns: [campus, clinic, council]
  app: [intranet, helpdesk, bulletin]
  page: [notice, hours, contact]
  token: [k7Qw2xLp, Zr94mTce, b3Nv8sYd]
files:
  - path: /opt/content/draft.html
    text: |
      <p>Closed on Friday</p>
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: 'nginx:1.30' }] } } }
run:
  - kubectl -n __ns__ rollout status deployment __app__
title: { en: Configure a web server, zh: 配置 Web 服务器 }
text:
  en: |
    Configure the Deployment `__app__` in the namespace `__ns__`.

    - Store the file `/opt/content/draft.html` in a ConfigMap named `pages`. Mount it in the container as `/usr/share/nginx/html/__page__.html`. The image's other files in that directory must stay visible.
    - Create a Secret named `upstream` with the key `token` and the value `__token__`. The container reads it from the Secret as the environment variable `UPSTREAM_TOKEN`.
  zh: |
    请配置命名空间 `__ns__` 中的 Deployment `__app__`。

    - 把文件 `/opt/content/draft.html` 存入名为 `pages` 的 ConfigMap，并挂载为容器中的 `/usr/share/nginx/html/__page__.html`。镜像在该目录下的其他文件必须仍然可见。
    - 创建名为 `upstream` 的 Secret，键为 `token`，值为 `__token__`。容器通过环境变量 `UPSTREAM_TOKEN` 从该 Secret 读取这个值。
docs:
  - url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
    en: Configure a Pod to Use a ConfigMap
    zh: 配置 Pod 使用 ConfigMap
  - url: https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/
    en: Distribute Credentials Securely Using Secrets
    zh: 使用 Secret 安全地分发凭据
  - url: https://kubernetes.io/docs/concepts/storage/volumes/
    en: Volumes
    zh: 卷
goals:
  - id: page
    points: 2
    cel: >-
      "ConfigMap/pages" in mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html/__page__.html").sources
      && allConfigmaps.byName("__ns__", "pages") != null && isReady(allDeployments.byName("__ns__", "__app__"))
      && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.name != containerOf(allDeployments.byName("__ns__", "__app__")).name
      || c.files["/usr/share/nginx/html/__page__.html"].trim() == "<p>Closed on Friday</p>")
    en: The container has the page as `/usr/share/nginx/html/__page__.html`, from the ConfigMap `pages`
    zh: 容器中的 `/usr/share/nginx/html/__page__.html` 是该页面，且来自 ConfigMap `pages`
  - id: others-visible
    points: 1
    needs: [page]
    cel: >-
      !("ConfigMap/pages" in mountAt(allDeployments.byName("__ns__", "__app__"), "/usr/share/nginx/html/index.html").sources)
      && runningContainersOf(allDeployments.byName("__ns__", "__app__")).exists(c, c.files["/usr/share/nginx/html/index.html"].contains("Welcome to nginx"))
    en: The image's `index.html` is still visible
    zh: 镜像中的 `index.html` 仍然可见
  - id: from-the-secret
    points: 0
    lesson: secrets
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      spec:
        template:
          spec:
            containers: [{ env: [{ name: UPSTREAM_TOKEN, valueFrom: { secretKeyRef: { name: upstream, key: token } } }] }]
    en: '`UPSTREAM_TOKEN` refers to the key `token` of the Secret `upstream`'
    zh: '`UPSTREAM_TOKEN` 引用 Secret `upstream` 的键 `token`'
  - id: variable
    points: 2
    needs: [from-the-secret]
    lesson: secrets
    cel: >-
      envOf(allDeployments.byName("__ns__", "__app__"))["UPSTREAM_TOKEN"] == "__token__" && isReady(allDeployments.byName("__ns__", "__app__"))
      && runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c, c.name != containerOf(allDeployments.byName("__ns__", "__app__")).name
      || c.env["UPSTREAM_TOKEN"] == "__token__")
    en: In the Secret and in the running container, the token is exactly `__token__`
    zh: Secret 和运行中的容器里，令牌的值都恰好是 `__token__`
explanation:
  en: |
    A volume that is mounted on a directory hides the files that the image has there. With `subPath`, only one key is mounted, as one file; such a file is not updated when the ConfigMap changes. `secretKeyRef` gives a Secret's key any variable name. Create the Secret with `--from-literal`, because `echo` piped into `base64` adds a newline to the value. With `kubectl edit`, add `env` and `volumeMounts` to the Deployment's container, and `volumes` beside `containers`. See [Configure a Pod to Use a ConfigMap](https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/).
  zh: |
    把卷挂载到目录上，会遮住镜像在该目录中的文件。使用 `subPath` 则只把一个键挂载为一个文件，不过这样的文件不会随 ConfigMap 更新。`secretKeyRef` 可以为 Secret 的键指定任意变量名。创建 Secret 时请用 `--from-literal`，因为把 `echo` 的输出交给 `base64` 会在值的末尾多出一个换行符。用 `kubectl edit` 打开 Deployment，在容器中添加 `env` 和 `volumeMounts`，再添加与 `containers` 同级的 `volumes`。参见[配置 Pod 使用 ConfigMap](https://kubernetes.io/zh-cn/docs/tasks/configure-pod-container/configure-pod-configmap/)。
wait: 20s
solutions:
  patch:
    - k -n __ns__ get deployment __app__ -o wide
    - k -n __ns__ create configmap pages --from-file=/opt/content/draft.html
    - k -n __ns__ create secret generic upstream --from-literal=token=__token__
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            containers:
            - name: nginx
              env:
              - name: UPSTREAM_TOKEN
                valueFrom:
                  secretKeyRef: {name: upstream, key: token}
              volumeMounts:
              - name: content
                mountPath: /usr/share/nginx/html/__page__.html
                subPath: draft.html
            volumes:
            - name: content
              configMap: {name: pages}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
  set-env:
    - k -n __ns__ create configmap pages --from-file=page=/opt/content/draft.html
    - k -n __ns__ create secret generic upstream --from-literal=token=__token__
    - k -n __ns__ set env deployment __app__ --from=secret/upstream --prefix=UPSTREAM_
    - >-
      k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"volumes":[{"name":"v","projected":{"sources":[{"configMap":{"name":"pages"}}]}}],
      "containers":[{"name":"nginx","volumeMounts":[{"name":"v","mountPath":"/usr/share/nginx/html/__page__.html","subPath":"page"}]}]}}}}'
wrong:
  whole-directory-and-plain-value:
    points: 2
    run:
      - k -n __ns__ create configmap pages --from-file=__page__.html=/opt/content/draft.html
      - k -n __ns__ set env deployment __app__ UPSTREAM_TOKEN=__token__
      - >-
        k -n __ns__ patch deployment __app__ -p '{"spec":{"template":{"spec":{"volumes":[{"name":"v","configMap":{"name":"pages"}}],
        "containers":[{"name":"nginx","volumeMounts":[{"name":"v","mountPath":"/usr/share/nginx/html"}]}]}}}}'
  trailing-newline:
    points: 0
    run:
      - echo __token__ > token; k -n __ns__ create secret generic upstream --from-file=token
      - k -n __ns__ set env deployment __app__ --from=secret/upstream --prefix=UPSTREAM_
undo:
  - k -n __ns__ rollout undo deployment __app__
