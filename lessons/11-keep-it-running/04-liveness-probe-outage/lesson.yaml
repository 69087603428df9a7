format: 1
id: liveness-probe-outage
minutes: 15
topic: observability
difficulty: intermediate
requires: [rollout-without-errors]
teaches: [probe.cascading-failure, probe.timeout]
curriculum: {CKAD: [application-observability-and-maintenance], CKA: [troubleshooting]}
bullets: [D3.2, A3.4]
world: {name: three-nodes, seed: 1, version: 1.37, random: by-purpose}
setup:
  apply: [cart.yaml, web.yaml]
  run:
    - 'kubectl expose deployment cart --port=80 --target-port=8080'
    - 'kubectl expose deployment web --port=80 --target-port=8080'
    - {wait: 15s}
    - {visitors: svc/web, rate: 4, paths: [/, /products, /about, /cart]}
  until: 'visitors.secondsWithoutFailure >= 3'
steps:
  - id: stop-the-cart
    subject: {show: lanes, of: [deploy/web, svc/web, svc/cart], fields: [commands, pods, liveness, endpoints, requests]}
    diagnosis: on-request
    open: web.yaml
    predict:
      id: which-pages-fail
      done: &cart-is-down 'deploy["cart"].spec.replicas == 0'
      after: 40s
      options:
        none: 'visitors.failed == 0'
        cart: 'visitors.failed > 0 && visitors.failed <= 42'
        all: 'visitors.failed > 42'
      ordered: true
      answer: all
    goals:
      - {id: cart-is-down, cel: *cart-is-down, holdFor: 40s}
    hints:
      - {id: watch-restarts}
    camera:
      - &waiting {cue: waiting, when: *cart-is-down, speed: 3}
    wait: 45s
  - id: check-only-yourself
    subject: {show: traffic, of: [svc/web, svc/cart], fields: [liveness, restarts, dependencies], numbers: []}
    setup:
      run:
        - 'kubectl scale deployment cart --replicas=1'
        - 'kubectl rollout status deployment cart --timeout=1m'
        - 'kubectl delete pods -l app=web'
      until: 'isReady(deploy["web"])'
    open: web.yaml
    goals:
      - id: own-health
        cel: >-
          containerOf(deploy["web"]).livenessProbe.httpGet.path.endsWith("healthz")
          || containerOf(deploy["web"]).livenessProbe.exec.command.exists(w, w.contains("/healthz"))
      - id: other-pages-work
        cel: 'deploy["cart"].spec.replicas == 0 && isReady(deploy["web"]) && visitors.recent.served > 2 * visitors.recent.failed'
        holdFor: 20s
    hints:
      - {id: one-path}
      - {id: probe-removed, when: '!has(containerOf(deploy["web"]).livenessProbe)'}
      - {id: readiness-checks-cart, when: 'urlPath(containerOf(deploy["web"]).readinessProbe.httpGet.path) == "/readyz"'}
    camera: [*waiting]
    quiz:
      id: readiness-instead
      options: [only-cart, no-endpoints, restarts]
      answer: no-endpoints
    wait: 40s
  - id: a-real-hang
    subject: {show: lanes, of: deploy/web, fields: [commands, pods, probes, requests, probe-failures]}
    setup:
      run:
        - 'kubectl scale deployment cart --replicas=1'
        - 'kubectl rollout status deployment cart --timeout=1m'
        - {wait: 3s}
    goals:
      - id: restarted
        eventually: 'podsOf(deploy["web"]).exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && !c.ready))'
      - id: recovered
        needs: [restarted]
        cel: 'isReady(deploy["web"]) && podsOf(deploy["web"]).all(p, isReady(p)) && visitors.secondsWithoutFailure >= 5'
    hints:
      - {id: let-it-heal}
    wait: 30s
  - id: your-turn
    subject: {show: lanes, of: [deploy/search, svc/search], path: history, fields: [commands, pods], laterFields: [liveness, probe-failures]}
    setup:
      apply: [search.yaml]
      run:
        - {visitors: svc/web, rate: 0}
        - 'kubectl expose deployment search --port=80 --target-port=8080'
        - 'kubectl delete deployment,service web cart --ignore-not-found'
      until: 'podsOf(deploy["search"]).exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0))'
      visitors: {to: svc/search, rate: 4}
    open: search.yaml
    goals:
      - id: notices-a-hang
        cel: >-
          podSpecOf(deploy["search"]).containers.exists(c,
          (has(c.livenessProbe.httpGet) || c.livenessProbe.exec.command.exists(w, w.contains(":8080")))
          && c.livenessProbe.periodSeconds * c.livenessProbe.failureThreshold <= 30
          && c.livenessProbe.timeoutSeconds * c.livenessProbe.failureThreshold <= 30)
      - id: stays-up
        cel: >-
          envOf(deploy["search"]) == envOf(start.deploy["search"]) && isReady(deploy["search"])
          && visitors.secondsWithoutFailure > 0
          && podSpecOf(deploy["search"]).containers.all(c, !has(c.livenessProbe.httpGet) || c.livenessProbe.timeoutSeconds > 1
          || c.livenessProbe.httpGet.path.matches("^/?(healthz|readyz)$"))
        holdFor: 40s
    hints:
      - {id: read-the-events}
      - {id: how-long}
      - {id: only-the-port, when: 'has(containerOf(deploy["search"]).livenessProbe.tcpSocket)'}
    camera:
      - {cue: testing, when: 'deploy["search"].metadata.generation > start.deploy["search"].metadata.generation', speed: 3}
    wait: 70s
solutions:
  health-path:
    stop-the-cart: [&stop-cart 'kubectl scale deployment cart --replicas=0']
    check-only-yourself:
      - {write: web.yaml, from: solutions/web.yaml}
      - 'kubectl apply -f web.yaml'
      - 'kubectl rollout status deployment web'
      - *stop-cart
    a-real-hang: [&hang 'kubectl exec deploy/web -- wget -qO- localhost:8080/debug/hang']
    your-turn:
      - {write: search.yaml, from: solutions/search.yaml}
      - 'kubectl apply -f search.yaml'
  longer-timeout:
    stop-the-cart: [*stop-cart]
    check-only-yourself: ['sed s/readyz/healthz/ web.yaml | kubectl apply -f -', {wait: 15s}, *stop-cart]
    a-real-hang: [*hang]
    your-turn:
      - >-
        kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"search","livenessProbe":{"timeoutSeconds":4}}]}}}}'
rejects:
  probe-removed:
    check-only-yourself:
      run: ["sed '/livenessProbe/,$d' web.yaml | kubectl apply -f -"]
      fails: [own-health, other-pages-work]
      hint: probe-removed
  paths-swapped:
    check-only-yourself:
      run:
        - 'sed -e s/readyz/healthz/ -e /readinessProbe/,/port/s/healthz/readyz/ web.yaml | kubectl apply -f -'
        - 'kubectl rollout status deployment web'
        - *stop-cart
      fails: [other-pages-work]
      hint: readiness-checks-cart
  only-the-port:
    your-turn:
      run:
        - >-
          kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"search","livenessProbe":{"httpGet":null,"tcpSocket":{"port":8080}}}]}}}}'
      fails: [notices-a-hang]
      hint: only-the-port
