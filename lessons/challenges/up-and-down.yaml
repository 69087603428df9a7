minutes: 4
version: 1.37
random: by-purpose
topic: workloads
difficulty: beginner
requires: [your-first-pod]
run: ['kubectl create deployment db --image=postgres:16']
symptom: 'pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && has(c.state.waiting)))'
goals:
  - runs: {of: db, image: postgres, count: 1}
  - intact: {}
repairs:
  - ['kubectl set env deployment/db POSTGRES_PASSWORD=correct-horse']
  - - kubectl create secret generic login --from-literal=POSTGRES_PASSWORD=correct-horse
    - kubectl set env deployment/db --from=secret/login
wrong:
  deleted-the-pod: {run: ['kubectl delete pods -l app=db'], misses: [runs]}
  looked-inside:
    run: ['kubectl exec deployment/db -- env POSTGRES_PASSWORD=secret postgres']
    misses: [runs]
    when: 'typed.exists(t, t.contains(" exec "))'
    en: '`kubectl exec` needs a running container, and changes nothing for the next one.'
    zh: '`kubectl exec` 需要容器正在运行，而且它做的修改不会留给下一个容器。'
  restarted: {run: ['kubectl rollout restart deployment db'], misses: [runs]}
  trusted-everyone:
    run:
      - kubectl set env deployment/db POSTGRES_HOST_AUTH_METHOD=trust
    misses: [intact]
    when: 'envOf(deploy["db"])["POSTGRES_HOST_AUTH_METHOD"] == "trust"'
    en: With `trust`, any client can log in without a password. Remove that variable, and set a password.
    zh: 设为 `trust` 后，任何客户端都能免密码登录。请去掉这个变量，并设置密码。
  only-sleeps:
    run:
      - >-
        kubectl patch deployment db --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/command", "value": ["sleep", "infinity"]}]'
    misses: [intact]
title:
  en: The database keeps restarting
  zh: 数据库不停重启
complaint:
  en: >-
    “I created the Deployment `db` with the official PostgreSQL image. Its container starts, exits, and starts
    again, over and over.”
  zh: “我用 PostgreSQL 官方镜像创建了 Deployment `db`。它的容器启动、退出、再启动，没完没了。”
hints:
  - en: A program that exits with an error usually prints the reason. Read its log.
    zh: 程序出错退出时，通常会输出原因。看看它的日志。
    look: kubectl logs deployment/db
  - en: >-
      It asks for an environment variable: a named value that a program receives when it starts. Which ones does the
      Deployment set?
    zh: 它需要一个环境变量，也就是程序启动时得到的一个有名字的值。Deployment 设置了哪些环境变量？
    look: kubectl set env deployment/db --list
  - en: >-
      It sets none. Set `POSTGRES_PASSWORD` to a password of your choice: `kubectl set env deployment/db
      NAME=VALUE`.
    zh: 一个也没有。请给 `POSTGRES_PASSWORD` 设一个密码：`kubectl set env deployment/db 变量名=值`。
mended:
  en: >-
    A required **container environment variable** was missing: without `POSTGRES_PASSWORD`, this image exits. The
    kubelet restarted it after longer and longer pauses, which is called `CrashLoopBackOff`.

    When a container keeps restarting, start with `kubectl logs`. In production, keep the password in a **Secret**,
    not in the Deployment.

    Read more: [Define Environment Variables for a Container](https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-container/)
  zh: |-
    原因是缺少必需的**容器环境变量**：没有 `POSTGRES_PASSWORD`，这个镜像就会退出。kubelet 不断重启它，间隔越来越长，这种状态叫 `CrashLoopBackOff`。
    容器不停重启时，先看 `kubectl logs`。在生产环境中，密码应该放在 **Secret** 里，而不是写在 Deployment 里。
    延伸阅读：[为容器设置环境变量](https://kubernetes.io/zh-cn/docs/tasks/inject-data-application/define-environment-variable-container/)
