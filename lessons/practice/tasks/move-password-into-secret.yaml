minutes: 6
lesson: secrets
bullets: [D4.6]
version: 1.37
random: by-purpose
vary:
  ns: [accounts, lending, savings]
  app: [statements, invoices, transfers]
  password: ['Tr4in$top9', 'b1ue$Kite7', 'w4rm$Lake2']
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: __app__, namespace: __ns__ }
    spec:
      template:
        spec:
          initContainers:
            - name: migrate
              image: busybox:1.36
              command: [echo, The schema is up to date]
              env: [{ name: PGUSER, value: __app__ }, { name: PGPASSWORD, value: '__password__' }]
          containers:
            - name: api
              image: nginx:1.30
              env:
                - { name: DB_HOST, value: db.example.com }
                - { name: DB_USER, value: __app__ }
                - { name: DB_PASSWORD, value: '__password__' }
run:
  - kubectl -n __ns__ rollout status deployment __app__
wait: 30s
title: { en: Protect a database password, zh: 保护数据库密码 }
text:
  en: |
    The Pod template of the Deployment `__app__` in the namespace `__ns__` contains a database password in plain text.

    - Store that password under the key `password` in a new Secret `__app__-db`.
    - Every environment variable that holds the password must keep its name, and read its value from that key. Keep the other variables.
    - The Deployment's one replica must be up to date and ready afterwards.
  zh: |
    命名空间 `__ns__` 中，Deployment `__app__` 的 Pod 模板里有明文的数据库密码。

    - 新建 Secret `__app__-db`，把该密码存放在键 `password` 下。
    - 所有保存该密码的环境变量都必须保留原名，并改为从这个键读取值。其他变量保持不变。
    - 完成后，Deployment 的唯一副本必须已更新并就绪。
docs:
  - url: https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/
    en: Distribute Credentials Securely Using Secrets
    zh: 使用 Secret 安全地分发凭据
goals:
  - id: secret
    points: 2
    cel: >-
      fromBase64(allSecrets.filter(s, s.metadata.namespace == "__ns__" && s.metadata.name == "__app__-db")[0].data["password"]) == "__password__"
    en: The key `password` of the Secret `__app__-db` is exactly `__password__`
    zh: Secret `__app__-db` 的键 `password` 正好是 `__password__`
  - id: rolled-out
    points: 0
    assert:
      kind: Deployment
      metadata: { name: __app__, namespace: __ns__ }
      status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 }
    en: The replica is up to date and ready
    zh: 副本已更新并就绪
  - id: application
    points: 2
    needs: [rolled-out]
    cel: >-
      envSourcesOf(allDeployments.byName("__ns__", "__app__"))["DB_PASSWORD"] == "Secret/__app__-db/password" &&
      containerOf(allDeployments.byName("__ns__", "__app__")).env.all(e, e.value != "__password__") &&
      runningContainersOf(allDeployments.byName("__ns__", "__app__")).all(c,
      c.env["DB_PASSWORD"] == envOf(allDeployments.byName("__ns__", "__app__"))["DB_PASSWORD"] &&
      c.env["DB_HOST"] == "db.example.com" && c.env["DB_USER"] == "__app__")
    en: The container `api` runs with `DB_PASSWORD` from the key `password` of `__app__-db`, keeps its other variables, and has no password in plain text
    zh: 容器 `api` 运行时的 `DB_PASSWORD` 取自 `__app__-db` 的键 `password`，其他变量不变，且没有明文密码
  - id: init-container
    points: 1
    needs: [rolled-out]
    cel: >-
      envSourcesOf(allDeployments.byName("__ns__", "__app__"), "migrate")["PGPASSWORD"] == "Secret/__app__-db/password" &&
      containerOf(allDeployments.byName("__ns__", "__app__"), "migrate").env.all(e, e.value != "__password__") &&
      envOf(allDeployments.byName("__ns__", "__app__"), "migrate")["PGUSER"] == "__app__"
    en: The init container `migrate` reads `PGPASSWORD` from the same key, keeps `PGUSER`, and has no password in plain text
    zh: Init 容器 `migrate` 从同一个键读取 `PGPASSWORD`，`PGUSER` 不变，且没有明文密码
explanation:
  en: |
    The password is in two places: the container and the init container. It contains `$`, so the shell changes it unless you use single quotes. `kubectl create secret generic` does the base64 encoding; by hand, use `echo -n`, or a newline becomes part of the password. A variable cannot have both `value` and `valueFrom`, so remove `value`. Open the Deployment with `kubectl edit`; in vim, `/PASSWORD` and `n` find both variables. See [Distribute Credentials Securely Using Secrets](https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/).
  zh: |
    密码出现在两个地方：应用容器和 Init 容器。密码中含有 `$`，不加单引号就会被 Shell 改写。`kubectl create secret generic` 会自动做 base64 编码；手动编码时要用 `echo -n`，否则换行符会成为密码的一部分。一个变量不能同时有 `value` 和 `valueFrom`，所以要删除 `value`。用 `kubectl edit` 打开 Deployment；在 vim 中输入 `/PASSWORD`，再按 `n`，就能找到这两个变量。参见[使用 Secret 安全地分发凭据](https://kubernetes.io/zh-cn/docs/tasks/inject-data-application/distribute-credentials-secure/)。
solutions:
  edit:
    - k -n __ns__ describe deployment __app__
    - k -n __ns__ create secret generic __app__-db --from-literal='password=__password__'
    - |
      k -n __ns__ edit deployment __app__
      :%s/value: __password__/valueFrom: {secretKeyRef: {name: __app__-db, key: password}}/
      :wq
    - k -n __ns__ rollout status deployment __app__
  patch:
    - k -n __ns__ describe deployment __app__
    - k -n __ns__ create secret generic __app__-db --from-literal='password=__password__'
    - |
      cat > patch.yaml <<EOF
      spec:
        template:
          spec:
            initContainers:
            - name: migrate
              env:
              - name: PGPASSWORD
                value: null
                valueFrom:
                  secretKeyRef: {name: __app__-db, key: password}
            containers:
            - name: api
              env:
              - name: DB_PASSWORD
                value: null
                valueFrom:
                  secretKeyRef: {name: __app__-db, key: password}
      EOF
    - k -n __ns__ patch deployment __app__ --patch-file patch.yaml
    - k -n __ns__ rollout status deployment __app__
  replace:
    - >-
      echo '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"__app__-db"},"stringData":{"password":"__password__"}}' | k -n __ns__ create -f -
    - >-
      k -n __ns__ get deployment __app__ -o yaml | sed 's/value: .*[$].*/valueFrom: {secretKeyRef: {name: __app__-db, key: password}}/' | k replace -f -
wrong:
  unquoted:
    points: 3
    run:
      - k -n __ns__ create secret generic __app__-db --from-literal=password=__password__
      - >-
        k -n __ns__ get deployment __app__ -o yaml | sed 's/value: .*[$].*/valueFrom: {secretKeyRef: {name: __app__-db, key: password}}/' | k replace -f -
  init-container-missed:
    points: 4
    run:
      - k -n __ns__ create secret generic __app__-db --from-literal='password=__password__'
      - k -n __ns__ set env deployment __app__ -c api --from=secret/__app__-db --prefix=DB_
undo:
  - k -n __ns__ delete deployment/__app__ secret/__app__-db
