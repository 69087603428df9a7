minutes: 2
lesson: ingress
bullets: [A5.5, D5.3]
version: 1.37
random: by-purpose
vary:
  app: [shop, blog, wiki, forum]
  port: [8000, 8080, 9000]
apply:
  - kind: Service
    metadata: {name: __app__}
    spec:
      selector: {app: __app__}
      ports: [{name: http, port: __port__, targetPort: 80}]
title:
  en: Create an Ingress
  zh: 创建 Ingress
text:
  en: Create an Ingress `__app__` of the class `nginx` that sends all paths of `__app__.example.com` to port `__port__` of the Service `__app__`. It must route no other host. The controller will be installed later.
  zh: 创建名为 `__app__`、类为 `nginx` 的 Ingress，把 `__app__.example.com` 的所有路径转发到 Service `__app__` 的 `__port__` 端口。不要转发其他主机名的请求。控制器稍后才会安装。
wait: 15s
goals:
  - id: class
    points: 1
    cel: ing["__app__"].spec.ingressClassName == "nginx" || ing["__app__"].metadata.annotations["kubernetes.io/ingress.class"] == "nginx"
    en: The Ingress `__app__` has the class `nginx`
    zh: Ingress `__app__` 的类是 `nginx`
  - id: rule
    points: 1
    cel: >-
      ing["__app__"].spec.rules.exists(r, r.host == "__app__.example.com") &&
      missingRoutes("ingress/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == [] &&
      extraRoutes("ingress/__app__ in default", ["__app__.example.com/*=__app__:__port__"]) == []
    en: It routes only the host `__app__.example.com`, and sends all its paths to `__app__:__port__`
    zh: 它只转发主机名 `__app__.example.com`，并把其所有路径发往 `__app__:__port__`
explanation:
  en: "`kubectl create ingress NAME --class=CLASS --rule='HOST/*=SERVICE:PORT'` creates an Ingress with one rule. The `*` makes the path a prefix; without it, only `/` itself matches."
  zh: "`kubectl create ingress NAME --class=CLASS --rule='HOST/*=SERVICE:PORT'` 创建带有一条规则的 Ingress。`*` 表示按前缀匹配；不写它就只匹配 `/` 本身。"
solutions:
  number:
    - kubectl create ingress __app__ --class=nginx --rule='__app__.example.com/*=__app__:__port__'
  name:
    - kubectl create ingress __app__ --class=nginx --rule='__app__.example.com/*=__app__:http'
wrong:
  exact:
    points: 1
    run:
      - kubectl create ingress __app__ --class=nginx --rule='__app__.example.com/=__app__:__port__'
  every-host:
    points: 1
    run:
      - kubectl create ingress __app__ --class=nginx --rule='__app__.example.com/*=__app__:__port__' --rule='/*=__app__:__port__'
undo:
  - kubectl delete ingress __app__
