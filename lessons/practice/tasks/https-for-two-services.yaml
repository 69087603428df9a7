minutes: 7
lesson: ingress
bullets: [A5.5]
version: 1.37
random: by-purpose
vary:
  ns: [library, museum, cinema]
  site: [tickets, members, events]
  path: [api, data, rpc]
apply:
  - { kind: Namespace, metadata: { name: __ns__ } }
  - kind: Deployment
    metadata: { name: frontend, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=frontend] }] } } }
  - kind: Deployment
    metadata: { name: backend, namespace: __ns__ }
    spec: { template: { spec: { containers: [{ image: hashicorp/http-echo, args: [-text=backend] }] } } }
  - kind: Service
    metadata: { name: frontend, namespace: __ns__ }
    spec: { selector: { app: frontend }, ports: [{ name: http, port: 80, targetPort: 5678 }] }
  - kind: Service
    metadata: { name: backend, namespace: __ns__ }
    spec: { selector: { app: backend }, ports: [{ name: http, port: 8080, targetPort: 5678 }] }
run:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml
  - >-
    kubectl -n ingress-nginx patch service ingress-nginx-controller -p '{"spec":{"ports":[{"port":443,"nodePort":30443}]}}'
  - >-
    ssh control-plane "mkdir /opt/tls; cd /opt/tls; openssl req -x509 -newkey rsa:2048 -nodes -keyout site.key -out site.crt
    -subj /CN=__site__.example.com -addext subjectAltName=DNS:__site__.example.com;
    echo 192.168.56.11 __site__.example.com >> /etc/hosts"
  - kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller
title: { en: Publish a site over HTTPS, zh: 通过 HTTPS 发布网站 }
text:
  en: |
    The cluster's Ingress controller accepts HTTPS on node port 30443. In the namespace `__ns__`, create an Ingress named `site` for the host `__site__.example.com`.

    - `/__path__` and every path below it go to the Service `backend`. All other paths go to the Service `frontend`.
    - The site presents the certificate `/opt/tls/site.crt`, whose key is `/opt/tls/site.key`. Keep them in a TLS Secret named `__site__-tls`.
  zh: |
    集群的 Ingress 控制器在节点端口 30443 上接受 HTTPS 请求。请在命名空间 `__ns__` 中，为主机 `__site__.example.com` 创建名为 `site` 的 Ingress。

    - `/__path__` 及其下的所有路径转发到 Service `backend`，其他路径转发到 Service `frontend`。
    - 网站使用证书 `/opt/tls/site.crt`，对应的私钥是 `/opt/tls/site.key`。把它们保存在名为 `__site__-tls` 的 TLS Secret 中。
docs:
  - url: https://kubernetes.io/docs/concepts/services-networking/ingress/
    en: Ingress
    zh: Ingress
  - url: https://kubernetes.io/docs/concepts/configuration/secret/
    en: Secrets
    zh: Secret
goals:
  - id: secret
    points: 1
    lesson: secrets
    cel: >-
      allSecrets.byName("__ns__", "__site__-tls").type == "kubernetes.io/tls"
      && fromBase64(allSecrets.byName("__ns__", "__site__-tls").data["tls.crt"]).trim() == start.machines["control-plane"].files["/opt/tls/site.crt"].trim()
      && fromBase64(allSecrets.byName("__ns__", "__site__-tls").data["tls.key"]).trim() == start.machines["control-plane"].files["/opt/tls/site.key"].trim()
    en: The TLS Secret `__site__-tls` in `__ns__` has the given certificate and key
    zh: '`__ns__` 中的 TLS Secret `__site__-tls` 保存着给定的证书和私钥'
  - id: ingress
    points: 1
    cel: >-
      size(allIngresses.byName("__ns__", "site").spec.rules) > 0
      && allIngresses.byName("__ns__", "site").spec.rules.all(r, r.host == "__site__.example.com")
    en: The rules of the Ingress `site` are for `__site__.example.com`, and for no other host
    zh: Ingress `site` 的规则只针对 `__site__.example.com`
  - id: all-paths
    points: 0
    cel: 'missingRoutes("ingress/site in __ns__", ["__site__.example.com/*=frontend:80", "__site__.example.com/__path__*=backend:8080"]) == []'
    en: The Ingress `site` sends `/__path__` and all paths below it to `backend`, and all others to `frontend`
    zh: Ingress `site` 把 `/__path__` 及其下的所有路径转发到 `backend`，其他路径转发到 `frontend`
  - id: routes
    points: 3
    needs: [all-paths]
    run: |
      for path in / /__path__-docs /__path__ /__path__/v1; do
        echo $path: $(curl -sk -m 3 --resolve __site__.example.com:30443:192.168.56.11 https://__site__.example.com:30443$path | head -2)
      done
    values:
      '/': 'frontend'
      '/__path__-docs': 'frontend'
      '/__path__': 'backend'
      '/__path__/v1': 'backend'
    en: '`frontend` answers `/` and `/__path__-docs`; `backend` answers `/__path__` and `/__path__/v1`'
    zh: '`/` 和 `/__path__-docs` 由 `frontend` 响应，`/__path__` 和 `/__path__/v1` 由 `backend` 响应'
  - id: uses-secret
    points: 0
    assert: { kind: Ingress, metadata: { name: site, namespace: __ns__ }, spec: { tls: [{ secretName: __site__-tls }] } }
    en: The Ingress `site` refers to the Secret `__site__-tls`
    zh: Ingress `site` 引用了 Secret `__site__-tls`
  - id: certificate
    points: 2
    needs: [uses-secret]
    run: ssh control-plane curl -sS -m 3 -o /dev/null --cacert /opt/tls/site.crt https://__site__.example.com:30443/
    en: The site presents the certificate `/opt/tls/site.crt`
    zh: 网站出示的是证书 `/opt/tls/site.crt`
explanation:
  en: |
    Look up the IngressClass and the ports of the Services first. No class is the default here, so the controller ignores an Ingress without `ingressClassName`. The Secret must be in the Ingress's namespace, or the controller presents its own fake certificate. In `kubectl create ingress`, a path that ends in `*` has the type `Prefix`; without it, the type is `Exact`. See [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/#tls).
  zh: |
    先查清 IngressClass 和各个 Service 的端口。这里没有默认的 IngressClass，所以控制器会忽略未设置 `ingressClassName` 的 Ingress。Secret 必须与 Ingress 位于同一命名空间，否则控制器会出示它自带的假证书。在 `kubectl create ingress` 中，以 `*` 结尾的路径类型是 `Prefix`，否则是 `Exact`。参见 [Ingress](https://kubernetes.io/zh-cn/docs/concepts/services-networking/ingress/#tls)。
wait: 20s
solutions:
  imperative:
    - k get ingressclass; k -n __ns__ get services
    - k -n __ns__ create secret tls __site__-tls --cert=/opt/tls/site.crt --key=/opt/tls/site.key
    - >-
      k -n __ns__ create ingress site --class=nginx --rule='__site__.example.com/*=frontend:80,tls=__site__-tls'
      --rule='__site__.example.com/__path__*=backend:8080'
  manifest:
    - |
      k -n __ns__ apply -f - <<EOF
      apiVersion: v1
      kind: Secret
      metadata: {name: __site__-tls}
      type: kubernetes.io/tls
      data: {tls.crt: "$(base64 -w0 /opt/tls/site.crt)", tls.key: "$(base64 -w0 /opt/tls/site.key)"}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site}
      spec:
        ingressClassName: nginx
        tls: [{hosts: [__site__.example.com], secretName: __site__-tls}]
        rules:
        - host: __site__.example.com
          http:
            paths:
            - {path: /__path__, pathType: Prefix, backend: {service: {name: backend, port: {name: http}}}}
            - {path: /, pathType: Prefix, backend: {service: {name: frontend, port: {name: http}}}}
      EOF
  default-backend:
    - k -n __ns__ create secret tls __site__-tls --cert=/opt/tls/site.crt --key=/opt/tls/site.key
    - k -n __ns__ create ingress site --class=nginx --default-backend=frontend:80 --rule='__site__.example.com/__path__*=backend:8080,tls=__site__-tls'
wrong:
  secret-in-default:
    points: 4
    run:
      - k create secret tls __site__-tls --cert=/opt/tls/site.crt --key=/opt/tls/site.key
      - >-
        k -n __ns__ create ingress site --class=nginx --rule='__site__.example.com/*=frontend:80,tls=__site__-tls'
        --rule='__site__.example.com/__path__*=backend:8080'
  exact-paths:
    points: 4
    run:
      - k -n __ns__ create secret tls __site__-tls --cert=/opt/tls/site.crt --key=/opt/tls/site.key
      - >-
        k -n __ns__ create ingress site --class=nginx --rule='__site__.example.com/=frontend:80,tls=__site__-tls'
        --rule='__site__.example.com/__path__=backend:8080'
undo:
  - k -n __ns__ delete ingress/site secret/__site__-tls
