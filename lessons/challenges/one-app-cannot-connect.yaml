minutes: 6
version: 1.37
random: by-purpose
topic: networking
difficulty: intermediate
requires: [service-dns, probes]
bullets: [A5.6, A2.5, D5.2]
apply:
  - visitor: {asks: web}
  - kind: Deployment
    metadata: {name: reports}
    spec:
      template:
        spec:
          dnsPolicy: Default
          terminationGracePeriodSeconds: 1
          containers:
            - name: reports
              image: busybox:1.36
              command: [sleep, infinity]
              readinessProbe:
                exec: {command: [wget, -q, -T, '1', -O, /dev/null, 'http://web']}
                periodSeconds: 2
                timeoutSeconds: 2
run:
  - kubectl create deployment web --image=nginx:1.30
  - kubectl expose deployment web --port=80
symptom: 'po["visitor"].status.containerStatuses.exists(c, c.ready) && pods.all(p, p.status.phase == "Running") && events.exists(e, e.involvedObject.name.startsWith("reports") && e.message.contains("bad address"))'
names: {address: 'svc["web"].spec.clusterIP'}
wait: 15s
goals:
  - ready: {of: reports, count: 1}
  - id: by-name
    about: side-effects
    cel: >-
      size(podSpecOf(deploy["reports"]).hostAliases) == 0 && commandOf(deploy["reports"]) == commandOf(start.deploy["reports"])
      && containerOf(deploy["reports"]).readinessProbe.exec.command.join(" ")
      .matches("wget .* (http://)?web([.]default([.]svc([.]cluster[.]local[.]?)?)?)?(:80)?/?$")
    en: '`reports` still checks `web` by its name, with no fixed IP address'
    zh: '`reports` 仍然通过名字检查 `web`，没有写死 IP 地址'
  - new-pods-work: {of: reports}
repairs:
  - ['sed -i /dnsPolicy/d reports.yaml', 'kubectl apply -f reports.yaml']
  - - >-
      kubectl patch deployment reports -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
wrong:
  restarted: {run: ['kubectl rollout restart deployment reports'], misses: [ready]}
  full-name:
    run: ['sed s,//web,//web.default.svc.cluster.local, reports.yaml | kubectl apply -f -']
    misses: [ready]
    when: 'deploy["reports"].spec.template.spec.dnsPolicy == "Default" && deploy["reports"].spec.template.spec.containers[0].readinessProbe.exec.command.exists(a, a.contains("web."))'
    en: A longer name fails too, so the name is not the problem. Which DNS server does this Pod ask?
    zh: 更长的名字同样失败，可见问题不在名字上。这个 Pod 询问的是哪台 DNS 服务器？
  by-address:
    run: ['sed s,//web,//{address}, reports.yaml | kubectl apply -f -']
    misses: [by-name]
    when: >-
      deploy["reports"].spec.template.spec.containers[0].readinessProbe.exec.command.exists(a, a.contains("//10."))
      && isReady(deploy["reports"])
    en: The address works, so the network is fine. But it changes when the Service is created again. Make the name work.
    zh: 地址能用，说明网络没有问题。但 Service 重建后地址就会变，请让名字能用。
  edited-hosts:
    run:
      - kubectl exec deploy/reports -- sh -c "echo $(kubectl get service web -o jsonpath='{.spec.clusterIP}') web web.default.svc.cluster.local >> /etc/hosts"
    misses: [new-pods-work]
title:
  en: Only one application cannot connect
  zh: 只有一个应用连不上
complaint:
  en: “`reports` is ready only while it can reach the Service `web`, and it never is. The Pod `visitor` uses the same URL without any trouble.”
  zh: “`reports` 只有连得上 Service `web` 时才会就绪，可它一直没有就绪。Pod `visitor` 用同一个 URL 却毫无问题。”
hints:
  - en: Read the exact error under `Events`. Does the request fail before or after the connection is opened?
    zh: 请看 `Events` 里具体的错误。请求是在建立连接之前还是之后失败的？
    look: kubectl describe pods -l app=reports
  - en: '`bad address` means that the name was not found. Compare this file with the one in `visitor`.'
    zh: '`bad address` 表示名字解析失败。请把这个文件和 `visitor` 里的对比一下。'
    look: kubectl exec deploy/reports -- cat /etc/resolv.conf
  - en: >-
      `dnsPolicy: Default` gives the Pod its node's DNS server, which knows no Services. Remove that line from
      `reports.yaml`, and apply the file.
    zh: '`dnsPolicy: Default` 让 Pod 使用节点的 DNS 服务器，而它不认识 Service。请从 `reports.yaml` 中删掉这一行，再应用文件。'
    look: kubectl explain pod.spec.dnsPolicy
mended:
  en: >-
    The Pod did not use the **cluster DNS**. With `dnsPolicy: Default`, it gets its node's DNS settings. Despite the
    name, that is not the default: `ClusterFirst` is.

    When only one Pod cannot look up names, read its `/etc/resolv.conf`. A Pod that uses its node's network
    (`hostNetwork: true`) has the same problem, unless it sets `dnsPolicy: ClusterFirstWithHostNet`.

    Read more: [Pod's DNS Policy](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy)
  zh: |-
    这个 Pod 没有使用**集群 DNS**。`dnsPolicy: Default` 让它沿用节点的 DNS 设置。虽然名叫 Default，它却不是默认值，默认值是 `ClusterFirst`。
    只有一个 Pod 解析不了名字时，就去看它的 `/etc/resolv.conf`。使用节点网络（`hostNetwork: true`）的 Pod 也有同样的问题，除非加上 `dnsPolicy: ClusterFirstWithHostNet`。
    延伸阅读：[Pod 的 DNS 策略](https://kubernetes.io/zh-cn/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy)
