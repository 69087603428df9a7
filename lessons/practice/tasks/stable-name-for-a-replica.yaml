minutes: 7
lesson: coredns
bullets: [A5.6, A5.3]
version: 1.37
random: by-purpose
vary:
  ns: [records, archive, registry]
  set: [store, journal, index]
  service: [peers, members, replicas]
  alias: [primary, writer, leader]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: StatefulSet
    metadata: { name: __set__, namespace: __ns__ }
    spec:
      serviceName: __service__
      replicas: 2
      template: { spec: { containers: [{ image: 'nginx:1.30' }] } }
run:
  - kubectl -n __ns__ run client --image=busybox:1.36 -- sleep infinity
until: 'size(allPods.filter(p, p.metadata.namespace == "__ns__" && p.status.phase == "Running")) == 3'
title: { en: DNS names for a StatefulSet, zh: 为 StatefulSet 提供 DNS 名称 }
text:
  en: |
    The Pods of the StatefulSet `__set__` in the namespace `__ns__` have no DNS names yet. You can test from the Pod `client`.

    - Create the headless Service that the StatefulSet refers to, with port 80.
    - Write the fully qualified DNS name of the Pod `__set__-1` to `/opt/answers/name.txt`. It must stay valid when the Pod is replaced.
    - Configure CoreDNS so that `__alias__.corp.example` resolves to the address of the Pod `__set__-0`, also after that Pod is replaced. Service names must still resolve.
  zh: |
    命名空间 `__ns__` 中 StatefulSet `__set__` 的 Pod 还没有 DNS 名称。可以在 Pod `client` 中测试。

    - 创建该 StatefulSet 所引用的无头 Service，端口为 80。
    - 把 Pod `__set__-1` 的完全限定域名写入 `/opt/answers/name.txt`。Pod 被替换后，这个名称必须仍然有效。
    - 配置 CoreDNS，使 `__alias__.corp.example` 解析为 Pod `__set__-0` 的地址，该 Pod 被替换后也是如此。Service 的域名必须仍能解析。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    en: DNS for Services and Pods
    zh: Service 与 Pod 的 DNS
  - url: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
    en: Customizing DNS Service
    zh: 自定义 DNS 服务
goals:
  - id: headless
    points: 2
    lesson: statefulsets
    cel: >-
      allServices.byName("__ns__", "__service__").spec.clusterIP == "None"
      && selects(allServices.byName("__ns__", "__service__").spec.selector, allStatefulsets.byName("__ns__", "__set__").spec.template)
      && allServices.byName("__ns__", "__service__").spec.ports.exists(p, p.port == 80 && p.protocol == "TCP")
    en: The headless Service `__service__` selects all Pods of `__set__`, and has TCP port 80
    zh: 无头 Service `__service__` 选中 `__set__` 的所有 Pod，TCP 端口为 80
  - id: name
    points: 1
    lesson: service-dns
    run: ssh control-plane cat /opt/answers/name.txt
    prints: ^__set__-1\.__service__\.__ns__\.svc\.cluster\.local\.?$
    en: '`/opt/answers/name.txt` has `__set__-1.__service__.__ns__.svc.cluster.local`'
    zh: '`/opt/answers/name.txt` 的内容是 `__set__-1.__service__.__ns__.svc.cluster.local`'
  - id: services-resolve
    points: 0
    run: kubectl -n __ns__ exec client -- nslookup kubernetes.default.svc.cluster.local
    prints: 'Address: 10\.96\.0\.1\b'
    en: Service names still resolve
    zh: Service 的域名仍能解析
  - id: alias
    points: 3
    needs: [services-resolve]
    run: |
      kubectl -n __ns__ delete pod __set__-0 > /dev/null; sleep 35
      echo wanted __alias__.corp.example: $(kubectl -n __ns__ get pod __set__-0 -o jsonpath='{.status.podIP}')
      echo __alias__.corp.example: $(kubectl -n __ns__ exec client -- nslookup __alias__.corp.example | grep -A1 ^Name: | awk '/^Address/ {print $2}' | sort -u)
    values:
      '__alias__.corp.example': '$wanted'
    en: After `__set__-0` is replaced, `__alias__.corp.example` resolves only to its new address
    zh: '`__set__-0` 被替换后，`__alias__.corp.example` 只解析为它的新地址'
explanation:
  en: |
    The Service must have the name in the StatefulSet's `serviceName`. Each Pod then gets the name `POD.SERVICE.NAMESPACE.svc.cluster.local`. A `hosts` entry in the Corefile holds a fixed address, which is wrong as soon as the Pod is replaced. A `rewrite name` rule maps the alias to the Pod's name instead. CoreDNS reloads its ConfigMap within about two minutes, or at once if you restart it. Add the rule with `kubectl -n kube-system edit configmap coredns`, on a line of its own inside the `.:53` block. See [DNS for Services and Pods](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/) and [Customizing DNS Service](https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/).
  zh: |
    Service 的名称必须与 StatefulSet 的 `serviceName` 一致，这样每个 Pod 就会得到域名 `POD.SERVICE.NAMESPACE.svc.cluster.local`。Corefile 中的 `hosts` 条目写的是固定地址，Pod 一被替换就会失效；而 `rewrite name` 规则是把别名映射到 Pod 的域名。CoreDNS 会在大约两分钟内重新加载 ConfigMap，重启它则立即生效。执行 `kubectl -n kube-system edit configmap coredns`，在 `.:53` 块中另起一行写入这条规则。参见 [Service 与 Pod 的 DNS](https://kubernetes.io/zh-cn/docs/concepts/services-networking/dns-pod-service/) 和[自定义 DNS 服务](https://kubernetes.io/zh-cn/docs/tasks/administer-cluster/dns-custom-nameservers/)。
wait: 90s
solutions:
  rewrite:
    - k -n __ns__ get statefulset __set__ -o yaml | grep -e serviceName -e 'app:'
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: v1
      kind: Service
      metadata:
        name: __service__
      spec:
        clusterIP: None
        selector:
          app: __set__
        ports:
        - port: 80
      EOF
    - echo __set__-1.__service__.__ns__.svc.cluster.local > /opt/answers/name.txt
    - k -n kube-system get configmap coredns -o yaml > coredns.yaml
    - sed -i 's/^ *ready$/&\n        rewrite name exact __alias__.corp.example __set__-0.__service__.__ns__.svc.cluster.local/' coredns.yaml
    - k replace -f coredns.yaml
    - k -n kube-system rollout restart deployment coredns
  imperative-and-reload:
    - k -n __ns__ create service clusterip __service__ --clusterip=None --tcp=80
    - k -n __ns__ set selector service __service__ app=__set__
    - echo __set__-1.__service__.__ns__.svc.cluster.local. > /opt/answers/name.txt
    - >-
      k -n kube-system get configmap coredns -o yaml
      | sed 's/^ *errors$/&\n        rewrite name __alias__.corp.example __set__-0.__service__.__ns__.svc.cluster.local/' | k replace -f -
    - { wait: 30s }
wrong:
  fixed-address:
    points: 1
    run:
      - echo __set__-1.__service__.__ns__.svc.cluster.local > /opt/answers/name.txt
      - k -n __ns__ create service clusterip __service__ --clusterip=None --tcp=80
      - ip=$(k -n __ns__ get pod __set__-0 -o jsonpath='{.status.podIP}')
      - k -n kube-system get configmap coredns -o yaml | sed "s/^ *ready$/&\n        hosts {\n          $ip __alias__.corp.example\n          fallthrough\n        }/" | k replace -f -
      - k -n kube-system rollout restart deployment coredns
  rewrote-every-name:
    points: 0
    run:
      - >-
        k -n kube-system get configmap coredns -o yaml
        | sed 's/^ *ready$/&\n        rewrite name regex .* __set__-0.__service__.__ns__.svc.cluster.local/' | k replace -f -
      - k -n kube-system rollout restart deployment coredns
  all-replicas:
    points: 2
    run:
      - k -n __ns__ create service clusterip __service__ --clusterip=None --tcp=80
      - k -n __ns__ set selector service __service__ app=__set__
      - >-
        k -n kube-system get configmap coredns -o yaml
        | sed 's/^ *ready$/&\n        rewrite name __alias__.corp.example __service__.__ns__.svc.cluster.local/' | k replace -f -
undo:
  - k -n __ns__ delete service __service__
  - rm /opt/answers/name.txt
