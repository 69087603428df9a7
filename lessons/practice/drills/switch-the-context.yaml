minutes: 1
lesson: one-node-cluster
version: 1.37
random: by-purpose
vary:
  context: [staging, testing, demo]
  user: [admin, ops]
run:
  - for name in __context__-__user__ production-__user__; do kubectl config set-context $name --cluster=$(kubectl config view -o jsonpath={.clusters[0].name}) --user=$(kubectl config view -o jsonpath={.users[0].name}); done
title:
  en: Switch to another context
  zh: 切换上下文
text:
  en: Make kubectl use the context whose name starts with `__context__`.
  zh: 让 kubectl 使用名称以 `__context__` 开头的上下文。
wait: 15s
goals:
  - id: context
    points: 1
    cel: fromYaml(files[".kube/config"])[0]["current-context"] == "__context__-__user__"
    en: The current context is `__context__-__user__`
    zh: 当前上下文是 `__context__-__user__`
explanation:
  en: '`kubectl config get-contexts` lists the contexts and marks the current one. `kubectl config use-context NAME` switches to another.'
  zh: '`kubectl config get-contexts` 列出所有上下文，并标出当前的那个。`kubectl config use-context NAME` 用来切换。'
solutions:
  use:
    - kubectl config get-contexts
    - kubectl config use-context __context__-__user__
  edit:
    - "sed -i 's/^current-context:.*/current-context: __context__-__user__/' .kube/config"
wrong:
  set-context:
    points: 0
    run:
      - kubectl config set-context __context__-__user__
undo:
  - kubectl config use-context production-__user__
