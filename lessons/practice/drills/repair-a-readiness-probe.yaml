minutes: 2
lesson: probes
bullets: [A3.4, D3.2]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  port: [8080, 8000, 3000]
apply:
  - kind: Deployment
    metadata: {name: __app__}
    spec:
      template:
        spec:
          containers:
            - image: nginx:1.30
              name: nginx
              ports: [{containerPort: 80}]
              readinessProbe: {httpGet: {path: /, port: __port__}, periodSeconds: 2}
until: pods.exists(p, p.status.phase == "Running")
title:
  en: Repair a readiness probe
  zh: 修复就绪探针
text:
  en: The Pod of the Deployment `__app__` runs, but never becomes ready. Correct the readiness probe, and do not remove it.
  zh: Deployment `__app__` 的 Pod 正在运行，却始终没有就绪。改正就绪探针，不要删除它。
wait: 20s
goals:
  - id: probe
    points: 0
    forbid: [probe, program, arguments]
    en: The container runs the same server, and still has a readiness probe that connects to it
    zh: 容器仍运行原来的服务器，且仍有连接该服务器的就绪探针
  - id: ready
    points: 1
    needs:
      - probe
    cel: >-
      isReady(deploy["__app__"]) &&
      [containerOf(deploy["__app__"]).readinessProbe].all(p, !has(p.httpGet) || portOf(deploy["__app__"], p.httpGet.port) == 80)
    en: The new Pod of `__app__` is ready
    zh: '`__app__` 的新 Pod 已就绪'
explanation:
  en: '`kubectl describe pod NAME` shows that the probe connects to port `__port__`, while the container listens on port `80`. Correct the port with `kubectl edit deployment NAME` (the solution uses `sed` instead of an editor).'
  zh: '`kubectl describe pod NAME` 显示探针连接的是 `__port__` 端口，而容器监听的是 `80` 端口。用 `kubectl edit deployment NAME` 改正端口（参考解法用 `sed` 代替编辑器）。'
solutions:
  replace:
    - kubectl describe pods -l app=__app__ --show-events
    - "kubectl get deployment __app__ -o yaml | sed 's/port: __port__/port: 80/' | kubectl replace -f -"
  patch:
    - kubectl patch deployment __app__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":80}]'
wrong:
  removed:
    points: 0
    run:
      - kubectl patch deployment __app__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":null}]}}}}'
  tests-nothing:
    points: 0
    run:
      - kubectl patch deployment __app__ --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"exec":{"command":["true"]}}}]'
undo:
  - "kubectl get deployment __app__ -o yaml | sed 's/port: 80$/port: __port__/' | kubectl replace -f -"
