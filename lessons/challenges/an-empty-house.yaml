minutes: 4
version: 1.37
random: by-purpose
topic: networking
difficulty: beginner
requires: [nobody-lives-here]
apply:
  - visitor: {asks: frontend}
run:
  - kubectl create deployment web --image=nginx:1.30 --replicas=2
  - kubectl create service clusterip frontend --tcp=80:80
symptom: 'deploy["web"].status.readyReplicas == 2 && "frontend" in svc && po["visitor"].status.containerStatuses.exists(c, has(c.state.running) && !c.ready)'
goals:
  - visited: {from: frontend}
  - id: two-servers
    about: cause
    cel: >-
      isReady(deploy["web"], 2) && containerOf(deploy["web"]).image.split(":")[0] == "nginx"
      && podsSelectedBy(svc["frontend"]).all(p, podsOf(deploy["web"]).exists(w, w.metadata.uid == p.metadata.uid))
      && (!isReady(po["visitor"]) || services.exists(s, selects(s.spec.selector, deploy["web"].spec.template)
      && s.metadata.name in ["frontend", svc["frontend"].spec.externalName.split(".")[0]]))
    en: The Deployment `web` has two ready nginx Pods. No other Pod answers in their place, and replacing them would break nothing
    zh: Deployment `web` 有两个就绪的 nginx Pod，没有别的 Pod 代替它们应答，替换它们也不会造成故障
  - same-visitor: {}
repairs:
  - ['kubectl set selector service frontend app=web']
  - ['kubectl delete service frontend', 'kubectl expose deployment web --name=frontend --port=80']
wrong:
  relabelled-the-pods:
    run: ['kubectl label pods -l app=web app=frontend --overwrite']
    misses: [two-servers]
    when: 'pods.exists(p, "pod-template-hash" in p.metadata.labels && size(p.metadata.ownerReferences) == 0)'
    en: >-
      With the new label, these Pods no longer match their ReplicaSet. They lost their owner, and it created two
      more. Delete the relabeled Pods, and change the Service instead.
    zh: 改了标签后，这些 Pod 不再匹配原来的 ReplicaSet，于是失去了属主，ReplicaSet 又新建了两个。请删除改过标签的 Pod，改为修改 Service。
  relabelled-the-deployment:
    run: ['kubectl label deployment web app=frontend --overwrite']
    misses: [visited]
    when: 'deploy["web"].metadata.labels != start.deploy["web"].metadata.labels'
    en: That label is on the Deployment itself. A Service looks only at the labels of Pods.
    zh: 这个标签加在了 Deployment 自己身上，而 Service 只看 Pod 的标签。
  changed-the-visitor:
    run:
      - kubectl delete pod visitor
      - kubectl run visitor --image=busybox:1.36 -- sleep infinity
    misses: [two-servers, same-visitor]
title:
  en: The frontend does not answer
  zh: frontend 没有响应
complaint:
  en: >-
    “The Service `frontend` exists, and both `web` Pods are running. But my Pod `visitor` cannot load the page from
    `frontend`.”
  zh: “Service `frontend` 建好了，两个 `web` Pod 也都在运行，可我的 Pod `visitor` 就是打不开 `frontend` 的网页。”
hints:
  - en: A Service forwards traffic to its endpoints. How many does `frontend` have?
    zh: Service 把流量转发给它的端点。`frontend` 有几个端点？
    look: kubectl describe service frontend
  - en: It has none. Compare its selector with the labels that `kubectl get pods --show-labels` prints.
    zh: 一个也没有。把它的选择算符和 `kubectl get pods --show-labels` 显示的标签对照一下。
    look: kubectl get service frontend -o wide
  - en: The Service selects `app=frontend`, but the Pods have `app=web`. Change the value under `spec.selector`.
    zh: Service 选的是 `app=frontend`，而 Pod 的标签是 `app=web`。请修改 `spec.selector` 下面的值。
    look: kubectl edit service frontend
mended:
  en: >-
    The Service's **selector** matched no Pod, so the Service had no **endpoints**. A Service finds Pods only by
    their labels, never by a Deployment's name.

    When a Service does not answer, run `kubectl describe service`. If `Endpoints` is empty, compare the selector
    with the Pods' labels.

    Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
  zh: |-
    Service 的**选择算符**没有匹配到任何 Pod，所以它没有**端点**。Service 只按标签查找 Pod，与 Deployment 的名字无关。
    Service 没有响应时，先执行 `kubectl describe service`。如果 `Endpoints` 是空的，就对照选择算符和 Pod 的标签。
    延伸阅读：[调试 Service](https://kubernetes.io/zh-cn/docs/tasks/debug/debug-application/debug-service/)
