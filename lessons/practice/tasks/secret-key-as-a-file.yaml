minutes: 6
lesson: secrets
bullets: [D4.6]
version: 1.37
random: by-purpose
vary:
  ns: [partners, vendors, resellers]
  password: [Tq7-marble-41, Vx2-harbor-86, Lm9-copper-53]
  dir: [/etc/partner, /var/run/partner, /opt/partner]
  mode: ['400', '440']
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - { kind: Secret, metadata: { name: db-2024, namespace: __ns__ }, stringData: { db.user: gateway, db.password: Rk4-meadow-17 } }
  - { kind: Secret, metadata: { name: db-2025, namespace: __ns__ }, stringData: { db.user: gateway, db.password: __password__ } }
  - { kind: Secret, metadata: { name: db-2026, namespace: __ns__ }, stringData: { db.user: gateway, db.password: Zp5-timber-62 } }
  - kind: Secret
    metadata: { name: partner-api, namespace: __ns__ }
    stringData: { api-token: t-58d1c0, admin-token: t-93be77, signing-key: s-20fa46 }
  - kind: Deployment
    metadata: { name: gateway, namespace: __ns__ }
    spec:
      template:
        spec:
          containers:
            - image: nginx:1.30
              env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: db-2025, key: db.password } } }]
run:
  # The annotation would show the values in plain text.
  - kubectl -n __ns__ annotate secrets --all kubectl.kubernetes.io/last-applied-configuration-
  - kubectl -n __ns__ rollout status deployment gateway
wait: 20s
title: { en: Read and mount Secrets, zh: 读取和挂载 Secret }
text:
  en: |
    The Deployment `gateway` runs in the namespace `__ns__`.

    - Write the database password that it uses to `/opt/answers/password.txt`, in plain text.
    - Mount the key `api-token` of the Secret `partner-api` in its container as the file `__dir__/token`. The Secret's other keys must not be mounted. Do not change the Secret.
    - That file must have the mode `0__mode__`.
  zh: |
    Deployment `gateway` 运行在命名空间 `__ns__` 中。

    - 把它所用的数据库密码以明文写入 `/opt/answers/password.txt`。
    - 把 Secret `partner-api` 的键 `api-token` 挂载为其容器中的文件 `__dir__/token`。不得挂载该 Secret 的其他键，也不要修改该 Secret。
    - 该文件的权限模式必须是 `0__mode__`。
docs:
  - url: https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/
    en: Distribute Credentials Securely Using Secrets
    zh: 使用 Secret 安全地分发凭据
goals:
  - id: password
    points: 2
    cel: 'machines["control-plane"].files["/opt/answers/password.txt"].trim() == "__password__"'
    en: The file has the decoded password from the Secret `db-2025`
    zh: 文件中是 Secret `db-2025` 解码后的密码
  - id: from-the-secret
    points: 0
    cel: >-
      "Secret/partner-api" in mountAt(allDeployments.byName("__ns__", "gateway"), "__dir__/token").sources &&
      changes(start.allSecrets.byName("__ns__", "partner-api")) == [] &&
      isReady(allDeployments.byName("__ns__", "gateway"))
    en: '`gateway` is rolled out with `__dir__/token` from the Secret `partner-api`, which is unchanged'
    zh: '`gateway` 已完成上线，`__dir__/token` 来自 Secret `partner-api`，且该 Secret 未被修改'
  - id: no-other-key
    points: 0
    run: >-
      kubectl -n __ns__ exec deployment/gateway -- grep -rls -e t-93be77 -e s-20fa46 __dir__
      $(kubectl -n __ns__ get deployment gateway -o jsonpath='{.spec.template.spec.containers[0].volumeMounts[*].mountPath}') | grep ^/
    fails: true
    en: No mounted file has the value of `admin-token` or `signing-key`
    zh: 挂载的文件中没有 `admin-token` 或 `signing-key` 的值
  - id: container-kept
    points: 0
    cel: >-
      containerOf(allDeployments.byName("__ns__", "gateway")).image == "nginx:1.30" &&
      envOf(allDeployments.byName("__ns__", "gateway"))["DB_PASSWORD"] == "__password__"
    en: The container still has its image and its database password
    zh: 容器的镜像和数据库密码保持不变
  - id: one-key
    points: 2
    needs: [from-the-secret, no-other-key, container-kept]
    run: |
      kubectl -n __ns__ exec deployment/gateway -- sh -c 'echo files: $(ls __dir__); echo token: $(cat __dir__/token)'
    values:
      files: 'token'
      token: 't-58d1c0'
    en: '`__dir__` contains only the file `token`, with the value of `api-token`'
    zh: '`__dir__` 中只有文件 `token`，内容是 `api-token` 的值'
  - id: mode
    points: 1
    needs: [from-the-secret]
    run: kubectl -n __ns__ exec deployment/gateway -- stat -L -c %a __dir__/token
    prints: '^__mode__$'
    en: '`__dir__/token` has the mode `0__mode__`'
    zh: '`__dir__/token` 的权限模式是 `0__mode__`'
explanation:
  en: |
    The Deployment's `secretKeyRef` says which of the three Secrets is in use. Its values are base64-encoded, and a dot in a key must be escaped in JSONPath. A Secret volume with `items` contains only the listed keys, each under its `path`. Write the mode with a leading zero: without it, `__mode__` is a decimal number and gives other permissions. With `kubectl edit`, add `volumeMounts` to the Deployment's container, and `volumes` beside `containers`. See [Distribute Credentials Securely Using Secrets](https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/).
  zh: |
    从 Deployment 的 `secretKeyRef` 可以看出三个 Secret 中用的是哪一个。Secret 的值经过 base64 编码；在 JSONPath 中，键名里的点号需要转义。带有 `items` 的 Secret 卷只包含列出的键，文件名由 `path` 决定。权限模式要以 0 开头，否则 `__mode__` 会被当作十进制数，得到的是另一种权限。用 `kubectl edit` 打开 Deployment，在容器中添加 `volumeMounts`，再添加与 `containers` 同级的 `volumes`。参阅[使用 Secret 安全地分发凭据](https://kubernetes.io/zh-cn/docs/tasks/inject-data-application/distribute-credentials-secure/)。
solutions:
  items:
    - k -n __ns__ describe deployment gateway | grep DB_PASSWORD
    - k -n __ns__ get secret db-2025 -o jsonpath='{.data.db\.password}' | base64 -d > /opt/answers/password.txt
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            containers:
            - name: nginx
              volumeMounts:
              - name: partner
                mountPath: __dir__
            volumes:
            - name: partner
              secret:
                secretName: partner-api
                items:
                - key: api-token
                  path: token
                  mode: 0__mode__
      EOF
    - k -n __ns__ patch deployment gateway --patch-file patch.yaml
  sub-path:
    - k -n __ns__ exec deploy/gateway -- printenv DB_PASSWORD > /opt/answers/password.txt
    - >-
      k -n __ns__ patch deployment gateway -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: partner-api, defaultMode: 0__mode__}}],
      containers: [{name: nginx, volumeMounts: [{name: s, mountPath: __dir__/token, subPath: api-token}]}]}}}'
wrong:
  decimal-mode:
    points: 2
    run:
      - k -n __ns__ get secret db-2025 -o jsonpath='{.data.db\.password}' > /opt/answers/password.txt
      - >-
        k -n __ns__ patch deployment gateway -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: partner-api, defaultMode: __mode__, items: [{key: api-token, path: token}]}}],
        containers: [{name: nginx, volumeMounts: [{name: s, mountPath: __dir__}]}]}}}'
  every-key:
    points: 0
    run:
      - >-
        k -n __ns__ patch deployment gateway -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: partner-api}}],
        containers: [{name: nginx, volumeMounts: [{name: s, mountPath: __dir__}]}]}}}'
  other-keys-elsewhere:
    points: 1
    run:
      - >-
        k -n __ns__ patch deployment gateway -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: partner-api, defaultMode: 0__mode__}}],
        containers: [{name: nginx, volumeMounts: [{name: s, mountPath: /mnt/all}, {name: s, mountPath: __dir__/token, subPath: api-token}]}]}}}'
  container-replaced:
    points: 1
    run:
      - >-
        k -n __ns__ patch deployment gateway --type=merge -p 'spec: {template: {spec: {volumes: [{name: s, secret: {secretName: partner-api, defaultMode: 0__mode__}}],
        containers: [{name: nginx, image: "nginx:1.30", volumeMounts: [{name: s, mountPath: __dir__/token, subPath: api-token}]}]}}}'
undo:
  - rm /opt/answers/password.txt
  - k -n __ns__ rollout undo deployment gateway
