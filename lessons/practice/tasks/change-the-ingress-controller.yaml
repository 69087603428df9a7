minutes: 7
lesson: ingress
bullets: [A5.5]
version: 1.37
random: by-purpose
vary:
  ns: [{ a: press, b: radio }, { a: sports, b: culture }, { a: campus, b: alumni }]
  class: [public, edge, external]
  site:
    - { plain: news, old: photos, closed: drafts }
    - { plain: events, old: archive, closed: reports }
    - { plain: videos, old: wiki, closed: archive }
apply:
  - { kind: Namespace, metadata: { name: __ns.a__ } }
  - { kind: Namespace, metadata: { name: __ns.b__ } }
  - kind: Deployment
    metadata: { name: web, namespace: __ns.a__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=__ns.a__] }] } } }
  - kind: Deployment
    metadata: { name: web, namespace: __ns.b__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=__ns.b__] }] } } }
run:
  - kubectl -n __ns.a__ expose deployment web --port=80 --target-port=5678
  - kubectl -n __ns.b__ expose deployment web --port=80 --target-port=5678
  - kubectl -n __ns.a__ create ingress __site.plain__ --class=nginx --rule='__site.plain__.example.com/*=web:80'
  - kubectl -n __ns.b__ create ingress __site.old__ --annotation=kubernetes.io/ingress.class=nginx --rule='__site.old__.example.com/*=web:80'
  - >-
    kubectl -n __ns.b__ create ingress __site.closed__ --class=nginx --rule='__site.closed__.example.com/*=web:80'
    --annotation=nginx.ingress.kubernetes.io/whitelist-source-range=203.0.113.0/24
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - kubectl -n ingress-nginx patch service ingress-nginx-controller -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
  - kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true
  - >-
    helm install traefik traefik --repo https://traefik.github.io/charts -n traefik --create-namespace
    --set ingressClass.enabled=false,service.spec.type=NodePort,ports.web.nodePort=30081
  - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
  - kubectl -n traefik rollout status deployment traefik
  - sleep 2
title: { en: Move to another Ingress controller, zh: 迁移到另一个 Ingress 控制器 }
text:
  en: |
    The cluster is moving from ingress-nginx, on node port `30080`, to Traefik, on node port `30081`. Traefik is running, but serves nothing yet.

    - Create an IngressClass named `__class__` for the controller `traefik.io/ingress-controller`. Make it the only default class.
    - One Ingress restricts its clients' addresses with a setting that only ingress-nginx reads. Leave it unchanged, and served by ingress-nginx.
    - Move every other Ingress in the cluster to the class `__class__`. Each must keep its name and rules, and answer through Traefik.

    To test a host, use `curl -H 'Host: HOST' localhost:30081`.
  zh: |
    集群正在从 ingress-nginx（节点端口 `30080`）迁移到 Traefik（节点端口 `30081`）。Traefik 已在运行，但还没有处理任何 Ingress。

    - 为控制器 `traefik.io/ingress-controller` 创建名为 `__class__` 的 IngressClass，并把它设为唯一的默认类。
    - 有一个 Ingress 限制了客户端地址，而这项设置只有 ingress-nginx 才会读取。不要改动它，让它继续由 ingress-nginx 处理。
    - 把集群中其他所有 Ingress 迁移到 `__class__` 类。它们的名称和规则必须保持不变，并且能通过 Traefik 响应。

    可以用 `curl -H 'Host: HOST' localhost:30081` 测试某个主机。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/ingress/
    en: Ingress
    zh: Ingress
  - url: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/
    en: Ingress Controllers
    zh: Ingress 控制器
wait: 15s
goals:
  - id: class
    points: 1
    assert: { kind: IngressClass, metadata: { name: __class__ }, spec: { controller: traefik.io/ingress-controller } }
    en: The IngressClass `__class__` names the controller `traefik.io/ingress-controller`
    zh: IngressClass `__class__` 指定了控制器 `traefik.io/ingress-controller`
  - id: default
    points: 1
    cel: >-
      ingressclasses.filter(c, "ingressclass.kubernetes.io/is-default-class" in c.metadata.annotations
      && c.metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true").map(c, c.metadata.name) == ["__class__"]
    en: '`__class__` is the only default IngressClass'
    zh: '`__class__` 是唯一的默认 IngressClass'
  - id: first-moved
    points: 0
    cel: >-
      allIngresses.byName("__ns.a__", "__site.plain__").spec.ingressClassName == "__class__"
      && changes(start.allIngresses.byName("__ns.a__", "__site.plain__"), ["metadata", "spec.ingressClassName"]) == []
    en: The Ingress `__site.plain__` in `__ns.a__` has the class `__class__`, and the same rules
    zh: '`__ns.a__` 中的 Ingress `__site.plain__` 使用 `__class__` 类，规则不变'
  - id: first-answers
    points: 1
    needs: [first-moved]
    request: { to: svc/traefik, namespace: traefik, port: 80, host: __site.plain__.example.com, body: __ns.a__ }
    en: Traefik serves `__site.plain__.example.com`
    zh: '`__site.plain__.example.com` 能通过 Traefik 响应'
  - id: second-moved
    points: 0
    cel: >-
      allIngresses.byName("__ns.b__", "__site.old__").spec.ingressClassName == "__class__"
      && changes(start.allIngresses.byName("__ns.b__", "__site.old__"), ["metadata", "spec.ingressClassName"]) == []
    en: The Ingress `__site.old__` in `__ns.b__` has the class `__class__`, and the same rules
    zh: '`__ns.b__` 中的 Ingress `__site.old__` 使用 `__class__` 类，规则不变'
  - id: second-answers
    points: 2
    needs: [second-moved]
    request: { to: svc/traefik, namespace: traefik, port: 80, host: __site.old__.example.com, body: __ns.b__ }
    en: Traefik serves `__site.old__.example.com`
    zh: '`__site.old__.example.com` 能通过 Traefik 响应'
  - id: restricted-kept
    points: 0
    about: side-effects
    cel: 'changes(start.allIngresses.byName("__ns.b__", "__site.closed__")) == []'
    en: The Ingress `__site.closed__` in `__ns.b__` is unchanged
    zh: '`__ns.b__` 中的 Ingress `__site.closed__` 没有改动'
  - id: still-restricted
    points: 1
    needs: [first-answers, restricted-kept]
    request: { to: svc/ingress-nginx-controller, namespace: ingress-nginx, port: 80, host: __site.closed__.example.com, status: 403 }
    en: After the move, ingress-nginx still serves `__site.closed__.example.com`, and answers `403` to addresses that are not allowed
    zh: 迁移之后，`__site.closed__.example.com` 仍由 ingress-nginx 处理，未获允许的地址会得到 `403`
explanation:
  en: |
    An Ingress names an IngressClass, and the class names a controller in `spec.controller`. The annotation `ingressclass.kubernetes.io/is-default-class: "true"` makes a class the default; remove it from `nginx`. The API server fills in the default only when an Ingress is created, so set `spec.ingressClassName` in the existing ones yourself.

    `kubectl get ingress -A` shows no class for `__site.old__`, because it chooses its controller with the deprecated annotation `kubernetes.io/ingress.class`. That value does not refer to an IngressClass, so replace the annotation with the field.

    Read the annotations before you move an Ingress. This Traefik ignores `nginx.ingress.kubernetes.io/whitelist-source-range`, so it would open `__site.closed__` to everyone, without an error.
    See [Ingress class](https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-class).
  zh: |
    Ingress 引用 IngressClass，IngressClass 再通过 `spec.controller` 指定控制器。注解 `ingressclass.kubernetes.io/is-default-class: "true"` 把一个类设为默认类，`nginx` 上的这个注解要删掉。API 服务器只在创建 Ingress 时填入默认类，所以已有 Ingress 的 `spec.ingressClassName` 需要你自己设置。

    `kubectl get ingress -A` 没有显示 `__site.old__` 的类，因为它用已弃用的注解 `kubernetes.io/ingress.class` 来选择控制器。这个注解的值并不引用 IngressClass，所以要用字段取代它。

    迁移 Ingress 之前，先查看它的注解。这里的 Traefik 会忽略 `nginx.ingress.kubernetes.io/whitelist-source-range`，迁移后 `__site.closed__` 就会向所有人开放，而且不会报错。参见 [Ingress 类](https://kubernetes.io/zh-cn/docs/concepts/services-networking/ingress/#ingress-class)。
solutions:
  set-the-field:
    - k get ingressclasses; k describe ingresses -A
    - &no-default k annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class-
    - &class |
      k apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata:
        name: __class__
        annotations:
          ingressclass.kubernetes.io/is-default-class: "true"
      spec:
        controller: traefik.io/ingress-controller
      EOF
    - &first k -n __ns.a__ patch ingress __site.plain__ -p '{"spec":{"ingressClassName":"__class__"}}'
    - &second >-
      k -n __ns.b__ patch ingress __site.old__ -p '{"metadata":{"annotations":{"kubernetes.io/ingress.class":null}},"spec":{"ingressClassName":"__class__"}}'
  helm-and-the-new-default:
    - k annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=false --overwrite
    - helm upgrade traefik traefik --repo https://traefik.github.io/charts -n traefik --reuse-values --set ingressClass.enabled=true,ingressClass.name=__class__
    - k -n __ns.a__ delete ingress __site.plain__; k -n __ns.a__ create ingress __site.plain__ --rule='__site.plain__.example.com/*=web:80'
    - k -n __ns.b__ delete ingress __site.old__; k -n __ns.b__ create ingress __site.old__ --rule='__site.old__.example.com/*=web:80'
wrong:
  all-three:
    points: 5
    run:
      - *no-default
      - *class
      - *first
      - *second
      - k -n __ns.b__ patch ingress __site.closed__ -p '{"spec":{"ingressClassName":"__class__"}}'
  old-annotation-and-old-class-deleted:
    points: 3
    run:
      - k delete ingressclass nginx
      - *class
      - *first
      - k -n __ns.b__ annotate ingress __site.old__ kubernetes.io/ingress.class=__class__ --overwrite
  two-defaults:
    points: 1
    run: [*class]
undo:
  - k delete ingressclass __class__
