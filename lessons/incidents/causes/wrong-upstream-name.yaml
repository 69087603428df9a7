title:
  en: web called __place__ by a wrong name
  zh: web 调用 __place__ 时用错了名字
lesson: configmaps
break:
  - kubectl get configmap settings -o yaml | sed s,//__place__,//__typo__, | kubectl replace -f -
  - kubectl rollout restart deployment web
  - kubectl rollout status deployment web
fixed: >-
  __deployment__.exists(d, __service__.exists(s, selects(s.spec.selector, d.spec.template)
  && __web__.exists(w, words(envOf(w)["UPSTREAMS"]).exists(u, u.matches("//" + s.metadata.name + "([.:/]|$)")))))
repair:
  - kubectl get configmap settings -o yaml | sed s,//__typo__,//__place__, | kubectl replace -f -
  - kubectl rollout restart deployment web
repairs:
  renamed-service:
    - kubectl expose deployment __place__ --name=__typo__ --port=80 --target-port=8080
    - kubectl delete service __place__
wrong:
  alias:
    - kubectl expose deployment __place__ --name=__typo__ --port=80 --target-port=8080
hints:
  - en: >-
      `web` logs why a page failed. Which call fails, and with which error?
    zh: >-
      `web` 会把页面失败的原因写进日志。哪个调用失败了？报的是什么错？
    look: kubectl logs -l app=web --tail=5
  - en: No Service is named `__typo__`. Where does `web` get that name from?
    zh: 没有叫 `__typo__` 的 Service。`web` 是从哪里得到这个名字的？
    look: kubectl set env deployment/web --list
  - en: In the ConfigMap `settings`, change `__typo__` to `__place__`. Then restart `web`, so that it gets the new value.
    zh: 在 ConfigMap `settings` 里把 `__typo__` 改成 `__place__`，然后重启 `web`，让它读到新值。
    look: kubectl describe configmap settings
explanation:
  en: |-
    The **ConfigMap** `settings` said `__typo__`, but the Service is named `__place__`. A corrected value reaches an environment variable only when the container starts again.
    `web` logged `no such host`. Compare the name in such an error with `kubectl get services`.
  zh: |-
    **ConfigMap** `settings` 里写的是 `__typo__`，而 Service 的名字是 `__place__`。改正后的值要等容器重新启动，才会在环境变量中生效。
    `web` 的日志报 `no such host`。请把这类错误里的名字和 `kubectl get services` 对比一下。
