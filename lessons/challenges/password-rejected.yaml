minutes: 7
version: 1.37
random: by-purpose
topic: configuration
difficulty: intermediate
requires: [secrets]
bullets: [D4.6, A3.2]
apply:
  - kind: Deployment
    metadata: {name: db}
    spec:
      template:
        spec:
          containers:
            - image: postgres:17
              env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
  - kind: Deployment
    metadata: {name: shop}
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: shop
              image: postgres:17
              command:
                - sh
                - -c
                - while true; do psql -h db -U postgres -c 'select 1' > /dev/null && touch /tmp/connected; sleep 3; done
              env: [{name: PGPASSWORD, valueFrom: {secretKeyRef: {name: shop, key: password}}}]
              readinessProbe: {exec: {command: [cat, /tmp/connected]}, periodSeconds: 2}
run:
  - kubectl create secret generic db --from-literal=password=tulip-42
  - kubectl create secret generic shop
  - >-
    kubectl patch secret shop -p '{"data": {"password": "dHVsaXAtNDIK"}}'
  - kubectl expose deployment db --port=5432
symptom: 'deploy["db"].status.readyReplicas == 1 && containers.exists(c, c.name == "shop") && "db" in svc'
goals:
  - id: logs-in
    cel: >-
      isReady(deploy["shop"]) && isReady(deploy["db"])
      && runningContainersOf(deploy["shop"]).exists(c, "/tmp/connected" in c.files && c.env["PGPASSWORD"] == "tulip-42")
    en: '`shop` logs in to the database with the password `tulip-42`, and is ready'
    zh: '`shop` 用密码 `tulip-42` 登录了数据库，并已就绪'
  - intact: {}
wait: 20s
repairs:
  - - >-
      kubectl patch secret shop -p '{"stringData": {"password": "tulip-42"}}'
    - kubectl rollout restart deployment shop
  - - >-
      kubectl patch deployment shop --type=json
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/env/0/valueFrom/secretKeyRef/name", "value": "db"}]'
wrong:
  only-the-secret:
    run:
      - >-
        kubectl patch secret shop -p '{"stringData": {"password": "tulip-42"}}'
    misses: [logs-in]
    when: >-
      secrets.exists(s, s.metadata.name == "shop" && fromBase64(s.data["password"]) == "tulip-42")
      && deploy["shop"].metadata.generation == start.deploy["shop"].metadata.generation && pods.all(p, p.metadata.name in start.po)
    en: The Secret is right now, but a running container keeps the variables that it started with.
    zh: Secret 现在是对的，但运行中的容器仍然保留着启动时得到的变量。
  plain-text:
    run: ['kubectl set env deployment/shop PGPASSWORD=tulip-42']
    misses: [intact]
    when: 'deploy["shop"].spec.template.spec.containers[0].env.exists(e, e.name == "PGPASSWORD" && e.value != "")'
    en: Now everyone who may read the Deployment can read the password. Keep it in a Secret.
    zh: 这样一来，能查看 Deployment 的人都能看到密码。请把它留在 Secret 里。
title:
  en: The right password is rejected
  zh: 密码没错，却登录不了
complaint:
  en: >-
    “`shop` cannot log in to `db`. The password is `tulip-42`. I printed it in both containers, and it looks the
    same.”
  zh: “`shop` 登录不了 `db`。密码是 `tulip-42`，我在两个容器里都打印过，看起来一模一样。”
hints:
  - en: Read the error first. Does `shop` reach the database at all?
    zh: 先看报错。`shop` 到底有没有连上数据库？
    look: kubectl logs deploy/shop --tail=3
  - en: Each Deployment has its own Secret. Compare the sizes of the two passwords.
    zh: 两个 Deployment 各有一个 Secret。比较一下两个密码的字节数。
    look: kubectl describe secrets db shop
  - en: >-
      The password in the Secret `shop` has an invisible ninth byte, a newline. Replace the value with the output of
      `echo -n tulip-42 | base64`. Then restart the Deployment `shop`.
    zh: Secret `shop` 里的密码多了看不见的第九个字节：换行符。请把值换成 `echo -n tulip-42 | base64` 的输出，再重启 Deployment `shop`。
    look: kubectl edit secret shop
mended:
  en: >-
    The value in the **Secret** ended with a newline. Someone had encoded it with `echo` instead of `echo -n`, and
    **base64** keeps every byte. `stringData` and `--from-literal` avoid this mistake.

    The sign is a size in `kubectl describe secret` that is one byte too large.

    Read more: [Managing Secrets using Configuration File](https://kubernetes.io/docs/tasks/configmap-secret/managing-secret-using-config-file/)
  zh: |-
    **Secret** 里的值末尾多了一个换行符：有人编码时用的是 `echo` 而不是 `echo -n`，而 **base64** 会保留每一个字节。使用 `stringData` 或 `--from-literal` 可以避免这个错误。
    线索是 `kubectl describe secret` 显示的大小多了一个字节。
    延伸阅读：[使用配置文件管理 Secret](https://kubernetes.io/zh-cn/docs/tasks/configmap-secret/managing-secret-using-config-file/)
