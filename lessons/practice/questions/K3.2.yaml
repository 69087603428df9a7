- id: logs-of-previous-container
  lesson: logs-and-events
  text:
    en: The container of the Pod `api` crashed a few minutes ago, and is now running again. Which command shows what it printed just before the crash?
    zh: Pod `api` 的容器几分钟前崩溃过，现在已重新运行。哪条命令可以查看它崩溃前输出的内容？
  right:
    en: "`kubectl logs api --previous`"
    zh: "`kubectl logs api --previous`"
  wrong:
    - en: "`kubectl logs api --since=1h`"
      zh: "`kubectl logs api --since=1h`"
    - en: "`kubectl logs api --all-containers`"
      zh: "`kubectl logs api --all-containers`"
    - en: "`kubectl events --for pod/api`"
      zh: "`kubectl events --for pod/api`"
  explanation:
    en: A restarted container begins a new log, and `--previous` prints the log of the instance before it. `--since` and `--all-containers` still read the current instances. Events record what Kubernetes did, not what the program printed.
    zh: 容器重启后会使用新的日志，`--previous` 显示的是上一个实例的日志。`--since` 和 `--all-containers` 读取的仍是当前实例。事件记录的是 Kubernetes 做了什么，而不是程序输出了什么。
  link: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#examine-pod-logs

- id: image-pull-error-in-events
  lesson: your-first-pod
  text:
    en: The new Pod `web` shows `ImagePullBackOff`. Which command gives you the registry's exact error message?
    zh: 新建的 Pod `web` 显示 `ImagePullBackOff`。哪条命令可以看到镜像仓库返回的具体错误？
  right:
    en: "`kubectl describe pod web`"
    zh: "`kubectl describe pod web`"
  wrong:
    - en: "`kubectl logs web`"
      zh: "`kubectl logs web`"
    - en: "`kubectl exec web -- dmesg`"
      zh: "`kubectl exec web -- dmesg`"
    - en: "`kubectl get pod web -o wide`"
      zh: "`kubectl get pod web -o wide`"
  explanation:
    en: "`describe` ends with the Pod's events, where the kubelet reports why the pull failed, such as a wrong tag or missing credentials. The container never started, so it has no log and cannot run a command. `-o wide` only adds columns such as the node and the IP address."
    zh: "`describe` 的末尾是 Pod 的事件，kubelet 会在那里报告拉取失败的原因，例如标签写错或缺少凭据。容器从未启动，所以既没有日志，也无法执行命令。`-o wide` 只是多显示节点、IP 地址等几列。"
  link: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-waiting

- id: crashloopbackoff-meaning
  lesson: your-first-pod
  text:
    en: What does the status `CrashLoopBackOff` tell you?
    zh: "`CrashLoopBackOff` 状态说明了什么？"
  right:
    en: A container exits repeatedly, so the kubelet delays each restart
    zh: 容器多次退出，kubelet 推迟了下次启动
  wrong:
    - en: A container has used up its retries, and stays stopped
      zh: 容器已达到重试上限，不会再启动
    - en: A node keeps rebooting, and its Pods are waiting for it
      zh: 节点反复重启，其上的 Pod 正在等待
    - en: A new version has failed, and is being rolled back
      zh: 新版本运行失败，正在回滚到上一个版本
  explanation:
    en: "After repeated exits, the kubelet waits longer before each restart, by default up to five minutes. It does not give up, and nothing is rolled back. The status names a symptom: look for the cause in the container's log and exit code."
    zh: 容器反复退出后，kubelet 每次重启前等待的时间会越来越长，默认最长五分钟。它不会放弃，也不会触发回滚。这个状态只是症状，原因要从容器的日志和退出码中查找。
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts

- id: exit-137-out-of-memory
  lesson: requests-and-limits
  text:
    en: A container restarts whenever it processes a large file. Its last state is `OOMKilled`, although the node always has plenty of free memory. Which change is most likely to help?
    zh: 某个容器每次处理大文件时都会重启，上一次的状态是 `OOMKilled`，而节点始终有充足的空闲内存。哪项修改最可能解决问题？
  right:
    en: Raise its memory limit
    zh: 提高它的内存限制
  wrong:
    - en: Raise only its memory request
      zh: 只提高它的内存请求
    - en: Run it on a larger node
      zh: 换到更大的节点上运行
    - en: Give it a higher priority
      zh: 提高它的优先级
  explanation:
    en: "`OOMKilled`, usually with exit code 137, means that the kernel killed the process for lack of memory. The node had enough, so the container reached its own limit. A larger request, node or priority leaves that limit as it is."
    zh: "`OOMKilled`（退出码通常是 137）表示进程因内存不足被内核终止。既然节点内存充足，就说明容器达到了自身的限制。提高请求、换更大的节点或提高优先级，都不会改变这个限制。"
  link: https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/#exceed-a-container-s-memory-limit

- id: create-container-config-error
  lesson: configmaps
  text:
    en: A new Pod shows `CreateContainerConfigError`. Which of these is a typical cause?
    zh: 一个新建的 Pod 显示 `CreateContainerConfigError`。以下哪项是典型的原因？
  right:
    en: An environment variable refers to a Secret that does not exist
    zh: 某个环境变量引用的 Secret 不存在
  wrong:
    - en: The program cannot parse its configuration file
      zh: 程序无法解析自己的配置文件
    - en: The image's tag does not exist in the registry
      zh: 镜像仓库中没有这个镜像标签
    - en: The manifest has a field that the API does not know
      zh: 清单中有 API 无法识别的字段
  explanation:
    en: The kubelet could not assemble the container's configuration, often because a ConfigMap, a Secret or a key is missing. The program has not started yet, so its own errors cannot be the cause. A wrong tag gives `ErrImagePull`, and an unknown field is reported when you apply the manifest.
    zh: 这表示 kubelet 无法生成容器的配置，常见原因是缺少 ConfigMap、Secret 或其中的某个键。此时程序还没有启动，所以不会是程序自身的错误。标签写错会显示 `ErrImagePull`，未知字段则在应用清单时就会被报告。
  link: https://kubernetes.io/docs/concepts/configuration/secret/#using-a-secret

- id: running-but-not-ready
  lesson: probes
  text:
    en: A Pod served requests for an hour. Now it has shown `Running`, `0/1` ready and 0 restarts for ten minutes. What is the most likely cause?
    zh: 某个 Pod 正常处理了一个小时的请求。最近十分钟，它一直显示 `Running`、`0/1` 就绪、重启 0 次。最可能的原因是什么？
  right:
    en: Its readiness probe is failing
    zh: 它的就绪探针失败
  wrong:
    - en: Its liveness probe is failing
      zh: 它的存活探针失败
    - en: Its startup probe is failing
      zh: 它的启动探针失败
    - en: No Service selects it any more
      zh: 不再有 Service 选中它
  explanation:
    en: A failing readiness probe marks the Pod as not ready, so Services stop sending it traffic, but nothing is restarted. A failing liveness probe would raise the restart count, and a startup probe stops running once it has passed. Readiness does not depend on any Service.
    zh: 就绪探针失败时，Pod 被标记为未就绪，Service 不再向它转发流量，但容器不会重启。存活探针失败会使重启次数增加，启动探针成功一次后就不再运行。Pod 是否就绪与有没有 Service 无关。
  link: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-readiness-probes

- id: slow-start-needs-startup-probe
  lesson: probes
  text:
    en: An application needs up to two minutes before it answers, but its liveness probe restarts it after 30 seconds. Once it is up, a hang must still be detected within 30 seconds. What should you do?
    zh: 某应用最多需要两分钟才能开始响应，但存活探针在 30 秒后就会重启它。应用正常运行后，仍须在 30 秒内发现卡死。你应该怎么做？
  right:
    en: Add a startup probe that allows enough time
    zh: 添加一个留足时间的启动探针
  wrong:
    - en: Add a readiness probe with a long initial delay
      zh: 添加一个初始延迟很长的就绪探针
    - en: Raise the liveness probe's `failureThreshold`
      zh: 调高存活探针的 `failureThreshold`
    - en: Raise `progressDeadlineSeconds`
      zh: 调高 `progressDeadlineSeconds`
  explanation:
    en: The liveness probe does not begin until the startup probe has passed, and then works as quickly as before. It does not wait for a readiness probe. A higher `failureThreshold` would also delay the detection of hangs, and the progress deadline only reports a slow rollout.
    zh: 启动探针成功之后，存活探针才开始工作，且反应速度不变。存活探针不会等待就绪探针。调高 `failureThreshold` 会同时推迟发现卡死的时间，而进度期限只用于报告上线过慢。
  link: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-startup-probes

- id: debug-image-without-shell
  lesson: exec-and-debug
  text:
    en: A running Pod uses a distroless image, with no shell or tools. You must inspect its network connections without restarting it. What do you do?
    zh: 某个运行中的 Pod 使用 distroless 镜像，里面没有 Shell 和任何工具。你需要在不重启它的前提下检查其网络连接。应该怎么做？
  right:
    en: Add an ephemeral container with `kubectl debug`
    zh: 用 `kubectl debug` 添加临时容器
  wrong:
    - en: Install the tools with `kubectl exec`
      zh: 用 `kubectl exec` 安装工具
    - en: Add an entry to `containers` with `kubectl edit`
      zh: 用 `kubectl edit` 在 `containers` 中添加一项
    - en: Open a terminal in it with `kubectl attach`
      zh: 用 `kubectl attach` 在其中打开终端
  explanation:
    en: An ephemeral container brings its own image and tools into a running Pod, and shares the Pod's network. `exec` can run only programs that the container has, and `attach` only connects to its main process. You cannot add entries to `containers` in an existing Pod.
    zh: 临时容器把自带的镜像和工具带进运行中的 Pod，并共享该 Pod 的网络。`exec` 只能运行容器里已有的程序，`attach` 只是连接到容器的主进程。已有 Pod 的 `containers` 中不能再添加条目。
  link: https://kubernetes.io/docs/concepts/workloads/pods/ephemeral-containers/

- id: events-expire
  lesson: logs-and-events
  text:
    en: A Pod had trouble starting last night, and has run well since. This morning, `kubectl describe` lists no events for it. Why?
    zh: 某个 Pod 昨晚启动时出过问题，此后一直运行正常。今天早上，`kubectl describe` 没有列出它的任何事件。为什么？
  right:
    en: Events are deleted after one hour by default
    zh: 事件默认在一小时后被删除
  wrong:
    - en: Events are cleared when a Pod becomes ready
      zh: Pod 就绪时，事件会被清空
    - en: Events are shown only to the user who created the Pod
      zh: 事件只对创建 Pod 的用户显示
    - en: Events are moved to the container's log
      zh: 事件被转存到了容器日志中
  explanation:
    en: Events are separate API objects with a short lifetime, which the API server's flag `--event-ttl` sets. They expire whatever state the Pod is in. An empty list does not prove that nothing happened, so export events if you need their history.
    zh: 事件是独立的 API 对象，保留时间很短，由 API 服务器的 `--event-ttl` 参数决定。无论 Pod 处于什么状态，事件都会过期。列表为空并不能证明什么都没发生过，需要历史记录时应把事件导出保存。
  link: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/

- id: port-forward-to-pod
  lesson: one-node-cluster
  text:
    en: You want to open port 80 of the Pod `web` in your laptop's browser, at `localhost:8080`, without creating any object. Which command does this?
    zh: 你想在笔记本电脑的浏览器中通过 `localhost:8080` 访问 Pod `web` 的 80 端口，且不创建任何对象。应使用哪条命令？
  right:
    en: "`kubectl port-forward pod/web 8080:80`"
    zh: "`kubectl port-forward pod/web 8080:80`"
  wrong:
    - en: "`kubectl port-forward pod/web 80:8080`"
      zh: "`kubectl port-forward pod/web 80:8080`"
    - en: "`kubectl expose pod web --port=8080 --target-port=80`"
      zh: "`kubectl expose pod web --port=8080 --target-port=80`"
    - en: "`kubectl exec web -- curl localhost:8080`"
      zh: "`kubectl exec web -- curl localhost:8080`"
  explanation:
    en: "`port-forward` opens a tunnel through the API server for as long as it runs. The local port comes first, then the Pod's port. `expose` creates a Service, and `exec` would send a request inside the Pod."
    zh: "`port-forward` 在运行期间通过 API 服务器建立一条隧道。本地端口写在前面，Pod 的端口写在后面。`expose` 会创建 Service，而 `exec` 是在 Pod 内部发送请求。"
  link: https://kubernetes.io/docs/tasks/access-application-cluster/port-forward-access-application-cluster/

- id: empty-log-written-to-file
  lesson: logs-and-events
  text:
    en: An application works, and writes its messages to `/var/log/app.log` in its container. `kubectl logs` prints nothing. Why?
    zh: 某应用运行正常，并把消息写入容器内的 `/var/log/app.log`，但 `kubectl logs` 没有任何输出。为什么？
  right:
    en: The command shows only standard output and standard error
    zh: 该命令只显示标准输出和标准错误
  wrong:
    - en: The command needs a logging agent to be installed on the node
      zh: 该命令要求节点上安装日志代理
    - en: The command reads only files in a persistent volume
      zh: 该命令只读取持久卷中的文件
    - en: The command shows a log only after the container exits
      zh: 该命令要等容器退出后才显示日志
  explanation:
    en: The runtime captures a container's standard output and standard error, and the kubelet serves them without any agent. Files that the program writes are not included. Make it log to standard output, or add a sidecar that prints the file.
    zh: 运行时会捕获容器的标准输出和标准错误，再由 kubelet 提供给用户，不需要任何代理。程序自己写的文件不在其中。可以让程序把日志写到标准输出，或者添加一个边车容器来输出该文件。
  link: https://kubernetes.io/docs/concepts/cluster-administration/logging/#basic-logging-in-kubernetes

- id: logs-of-deployment-one-pod
  lesson: logs-and-events
  text:
    en: A Deployment has five replicas. Users report errors, but `kubectl logs deployment/shop` shows none. Whose output does this command print?
    zh: 某个 Deployment 有五个副本。用户反馈有错误，但 `kubectl logs deployment/shop` 中看不到。这条命令显示的是谁的输出？
  right:
    en: That of a single replica
    zh: 其中某一个副本的输出
  wrong:
    - en: That of all five Pods, merged by time
      zh: 全部五个 Pod 按时间合并的输出
    - en: That of the Deployment controller
      zh: Deployment 控制器的输出
    - en: That of all Pods that are ready
      zh: 所有就绪 Pod 的输出
  explanation:
    en: kubectl chooses a single Pod of the Deployment, so an error in another replica does not appear. To read all of them, add `--all-pods`, or use a selector such as `-l app=shop`. With a selector, add `--tail=-1` to get more than ten lines from each.
    zh: kubectl 只会选择该 Deployment 的一个 Pod，所以看不到其他副本中的错误。要读取全部副本，可以加上 `--all-pods`，或使用 `-l app=shop` 这样的选择算符。使用选择算符时，每个 Pod 默认只显示十行，加上 `--tail=-1` 才显示全部。
  link: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_logs/

- id: init-container-log
  lesson: init-containers-and-sidecars
  text:
    en: The Pod `shop` has an init container `setup` and a container `app`. It has shown `Init:0/1` for ten minutes. Which command is most likely to show what it is waiting for?
    zh: Pod `shop` 有 Init 容器 `setup` 和容器 `app`，它已经显示 `Init:0/1` 十分钟了。哪条命令最可能显示它在等待什么？
  right:
    en: "`kubectl logs shop -c setup`"
    zh: "`kubectl logs shop -c setup`"
  wrong:
    - en: "`kubectl logs shop -c app`"
      zh: "`kubectl logs shop -c app`"
    - en: "`kubectl exec shop -c app -- ps`"
      zh: "`kubectl exec shop -c app -- ps`"
    - en: "`kubectl top pod shop --containers`"
      zh: "`kubectl top pod shop --containers`"
  explanation:
    en: "`Init:0/1` means that zero of one init containers have finished, and `-c` selects that container's log. `app` has not started, so it has no log and no processes. `kubectl top` shows only the use of CPU and memory."
    zh: "`Init:0/1` 表示共有一个 Init 容器，已完成零个，用 `-c` 可以选择该容器的日志。`app` 还没有启动，所以没有日志，也没有进程。`kubectl top` 只显示 CPU 和内存用量。"
  link: https://kubernetes.io/docs/tasks/debug/debug-application/debug-init-containers/

- id: no-pods-read-replicaset-events
  lesson: how-a-controller-works
  text:
    en: You apply a Deployment without an error, but it has no Pods at all, not even `Pending` ones. Where are you most likely to find the reason?
    zh: 你应用了一个 Deployment，没有报错，但它一个 Pod 也没有，连 `Pending` 的都没有。最可能在哪里找到原因？
  right:
    en: In the events of its ReplicaSet
    zh: 它的 ReplicaSet 的事件中
  wrong:
    - en: In the log of the scheduler
      zh: 调度器的日志中
    - en: In the kubelet's log on each worker
      zh: 各工作节点上 kubelet 的日志中
    - en: In the events of its Service
      zh: 它的 Service 的事件中
  explanation:
    en: The ReplicaSet controller creates the Pods. If the API server refuses them, for example because of a quota or a missing ServiceAccount, the controller records a `FailedCreate` event on the ReplicaSet. The scheduler and the kubelets never see a Pod that was not created.
    zh: Pod 由 ReplicaSet 控制器创建。如果 API 服务器因为配额不足、缺少 ServiceAccount 等原因拒绝了 Pod，控制器会在 ReplicaSet 上记录 `FailedCreate` 事件。没有创建出来的 Pod，调度器和 kubelet 根本看不到。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment

- id: main-process-exits
  lesson: containers-and-vms
  text:
    en: A Deployment's container runs a script that starts a server in the background, and then ends. The container keeps restarting, always with exit code 0. What is the fix?
    zh: 某个 Deployment 的容器运行一个脚本，脚本在后台启动服务器后就结束了。容器不断重启，退出码始终是 0。应该如何解决？
  right:
    en: Run the server in the foreground
    zh: 让服务器在前台运行
  wrong:
    - en: "Set `restartPolicy: OnFailure`"
      zh: "设置 `restartPolicy: OnFailure`"
    - en: Declare the server's `containerPort`
      zh: 声明服务器的 `containerPort`
    - en: Add a liveness probe
      zh: 添加存活探针
  explanation:
    en: "A container ends when its main process ends, and its background processes end with it. A Deployment allows only `restartPolicy: Always`, which restarts a container even after a success. Ports and probes do not keep a process alive, so the server must be the main process."
    zh: "主进程结束，容器就结束，后台进程也随之终止。Deployment 只允许 `restartPolicy: Always`，即使容器成功退出也会重启。端口和探针都不能让进程保持运行，所以应让服务器成为主进程。"
  link: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy

- id: exec-format-error
  lesson: images-and-dockerfile
  text:
    en: An image works on the laptop that built it. In the cluster, the container exits at once, and its log says only `exec format error`. What is the most likely cause?
    zh: 某个镜像在构建它的笔记本电脑上运行正常。到了集群里，容器立即退出，日志中只有 `exec format error`。最可能的原因是什么？
  right:
    en: It was built for a different CPU architecture
    zh: 镜像是为另一种 CPU 架构构建的
  wrong:
    - en: It is based on a different Linux distribution
      zh: 镜像基于另一种 Linux 发行版
    - en: The program's file lacks the permission to execute
      zh: 程序文件没有执行权限
    - en: The Pod's `command` names a file that does not exist
      zh: Pod 的 `command` 指定的文件不存在
  explanation:
    en: The node's kernel cannot run the program, typically because the image is for `arm64` and the node is `amd64`, or the reverse. Build for the node's platform, or publish a multi-platform image. The distribution need not match, and the other two faults give `permission denied` and `no such file or directory`.
    zh: 节点的内核无法运行这个程序，通常是因为镜像面向 `arm64` 而节点是 `amd64`，或者相反。应针对节点的平台构建，或发布多平台镜像。发行版不需要一致，另外两种故障分别会报 `permission denied` 和 `no such file or directory`。
  link: https://docs.docker.com/build/building/multi-platform/
