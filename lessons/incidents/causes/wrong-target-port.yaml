title:
  en: The Service __place__ had the wrong targetPort
  zh: Service __place__ 的 targetPort 写错了
lesson: nobody-lives-here
challenge: nobody-opens
break:
  - kubectl patch service __place__ -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
fixed: >-
  __deployment__.exists(d, __service__.exists(s, selects(s.spec.selector, d.spec.template)
  && s.spec.ports.all(p, p.port != 80 || string(portOf(d, p.targetPort)) == ("PORT" in envOf(d) ? envOf(d)["PORT"] : "8080"))))
repair:
  - kubectl patch service __place__ -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
repairs:
  other-port:
    - kubectl patch deployment __place__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__place__","env":[{"name":"PORT","value":"80"}],"readinessProbe":{"httpGet":{"port":80}}}]}}}}'
hints:
  - en: Request a failing page yourself. Who answers, and with which error?
    zh: 自己请求一次出错的页面。是谁在响应？报的是什么错？
    look: curl -m 5 shop.example.com:30080__path__
  - en: The Pods of `__place__` are ready, but connections to them are refused. To which port does each Service forward?
    zh: >-
      `__place__` 的 Pod 已就绪，连接却被拒绝。各个 Service 分别转发到哪个端口？
    look: kubectl get endpointslices
  - en: >-
      `__place__` listens on port 8080, but its Service forwards to port 80. Correct the `targetPort`.
    zh: >-
      `__place__` 监听 8080 端口，它的 Service 却转发到 80 端口。请改正 `targetPort`。
    look: kubectl describe service __place__
explanation:
  en: |-
    A colleague removed the **targetPort** of the Service `__place__`, so it became the same as `port`. No program listens on port 80 in those Pods.
    If a Service has endpoints and connections are refused, compare the port in `kubectl get endpointslices` with the one in the program's log.
  zh: |-
    同事删掉了 Service `__place__` 的 **targetPort**，它就变得和 `port` 一样了。而这些 Pod 里没有程序监听 80 端口。
    如果 Service 有端点，连接却被拒绝，就对比 `kubectl get endpointslices` 里的端口和程序日志里的端口。
