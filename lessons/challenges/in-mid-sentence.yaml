minutes: 5
version: 1.37
random: by-purpose
topic: workloads
difficulty: intermediate
requires: [one-too-many]
apply:
  - kind: Deployment
    metadata: {name: report}
    spec:
      template:
        spec:
          containers:
            - image: polinux/stress
              command: [stress, --vm, '1', --vm-bytes, 150M]
              resources: {limits: {memory: 100Mi}}
symptom: 'pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && has(c.state.waiting)))'
goals:
  - runs: {of: report, image: stress, count: 1}
  - intact: {}
  - unedited-pods: {}
repairs:
  - ['kubectl set resources deployment report --limits=memory=200Mi']
  - ['sed -i s/100Mi/256Mi/ report.yaml', 'kubectl apply -f report.yaml']
wrong:
  asked-for-more:
    run: ['kubectl set resources deployment report --requests=memory=200Mi']
    misses: [runs]
    when: 'typed.exists(t, t.contains("--requests")) && !typed.exists(t, t.contains("--limits"))'
    en: >-
      A request is what the scheduler reserves, and it cannot be higher than the limit. The limit is what stops this
      container.
    zh: 资源请求是调度器预留的量，不能高于资源限制。让这个容器退出的是资源限制。
  more-of-them: {run: ['kubectl scale deployment report --replicas=3'], misses: [runs]}
  no-limits:
    run:
      - >-
        kubectl patch deployment report --type=json
        -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/resources"}]'
    misses: [intact]
    when: '"report" in deploy && deploy["report"].spec.template.spec.containers.exists(c, !("memory" in c.resources.limits))'
    en: >-
      Without a limit, this container could use all the memory of its node. Keep a memory limit, and make it higher.
    zh: 没有限制，这个容器可能耗尽节点的内存。请保留内存限制，把它调高。
  raised-too-little:
    run:
      - kubectl set resources deployment report --limits=memory=128Mi
    misses: [runs]
    when: >-
      pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0 && !c.ready)
      && p.spec.containers.exists(c, "memory" in c.resources.limits && c.resources.limits["memory"] != "100Mi"
      && c.resources.limits == containerOf(deploy["report"]).resources.limits))
      && quantity(containerOf(deploy["report"]).resources.limits["memory"]).isLessThan(quantity("200Mi"))
    en: >-
      The container fails with the new limit, too. The program needs about 150 MB, so leave some room: try `256Mi`.
    zh: 换了新的限制，容器还是失败了。程序需要大约 150 MB，请留出余量，试试 `256Mi`。
  wrong-unit:
    run: ['kubectl set resources deployment report --limits=memory=256m']
    misses: [runs]
    when: 'containerOf(deploy["report"]).resources.limits["memory"].matches("^[0-9]{1,4}m$")'
    en: For memory, `m` means a thousandth of a byte, which is far too little. The unit is `Mi`.
    zh: 用于内存时，`m` 表示千分之一字节，远远不够。单位应该是 `Mi`。
  less-work:
    run:
      - sed s/150M/50M/ report.yaml | kubectl apply -f -
    misses: [intact]
    when: 'commandOf(deploy["report"]) != commandOf(start.deploy["report"])'
    en: With another command, `report` no longer does the same work. Restore the command, and give the program what it needs.
    zh: 换了命令之后，`report` 做的就不是原来的工作了。请恢复命令，并满足程序的需要。
  resized-the-pod:
    run:
      - >-
        for pod in $(kubectl get pods -l app=report -o name); do kubectl patch $pod --subresource=resize
        -p '{"spec": {"containers": [{"name": "stress", "resources": {"limits": {"memory": "256Mi"}}}]}}'; done
    misses: [unedited-pods]
title:
  en: The report stops without an error
  zh: 报表程序无故退出
complaint:
  en: “`report` starts, stops a moment later, and starts again. There is no error in its log.”
  zh: “`report` 刚启动就退出，然后又重新启动。日志里没有任何报错。”
hints:
  - en: The log shows no error. Perhaps the program did not exit by itself.
    zh: 日志里没有报错。也许程序不是自己退出的。
    look: kubectl logs deployment/report
  - en: >-
      Look at `Reason` under `Last State`. Then compare `Limits`, the most that the container may use, with its
      `Command`.
    zh: 看看 `Last State` 下面的 `Reason`，再把 `Limits`（容器最多能用多少资源）和 `Command` 对照一下。
    look: kubectl describe pods -l app=report
  - en: >-
      `OOMKilled` means killed for running out of memory. The program needs about 150 MB, but
      `resources.limits.memory` is `100Mi`. Raise it to `256Mi`.
    zh: '`OOMKilled` 表示因内存不足被终止。程序需要大约 150 MB，而 `resources.limits.memory` 只有 `100Mi`。请把它调到 `256Mi`。'
    look: kubectl edit deployment report
mended:
  en: >-
    The container needed more memory than its **resource limit** allowed, so the Linux kernel killed it. The program
    had no time to log an error.

    `kubectl describe pod` shows this under `Last State`: the reason is `OOMKilled`, and the exit code is 137.

    Read more: [Resource Management for Pods and Containers](https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/)
  zh: |-
    容器需要的内存超过了它的**资源限制**，于是被 Linux 内核终止。程序来不及写下任何报错。
    在 `kubectl describe pod` 的 `Last State` 下可以看到：原因是 `OOMKilled`，退出码是 137。
    延伸阅读：[为 Pod 和容器管理资源](https://kubernetes.io/zh-cn/docs/concepts/configuration/manage-resources-containers/)
