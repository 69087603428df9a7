- id: containers-share-kernel
  lesson: containers-and-vms
  text:
    en: A node runs Ubuntu with an ordinary container runtime. A container on it was started from an Alpine image. Which kernel does the container use?
    zh: 某节点运行 Ubuntu 和普通的容器运行时，上面有一个由 Alpine 镜像启动的容器。这个容器使用哪个内核？
  right:
    en: The Ubuntu kernel that is already running on the node
    zh: 节点上已经在运行的 Ubuntu 内核
  wrong:
    - en: The Alpine kernel from the image
      zh: 镜像中的 Alpine 内核
    - en: A small kernel that the runtime boots for it
      zh: 运行时为它启动的小型内核
    - en: The kernel of the machine that built the image
      zh: 构建镜像的那台机器的内核
  explanation:
    en: A container is a process on its node, and shares the node's kernel. The image supplies only programs, libraries and other files. A virtual machine boots its own kernel, which isolates it better, but costs memory and time.
    zh: 容器是节点上的进程，与节点共用内核。镜像只提供程序、库和其他文件。虚拟机则会启动自己的内核，隔离性更好，但要占用更多内存，启动也更慢。
  link: https://kubernetes.io/docs/concepts/overview/#going-back-in-time

- id: linux-namespaces-isolate-view
  lesson: containers-and-vms
  text:
    en: Inside a container, `ps` lists only the container's own processes. Which Linux feature causes this?
    zh: 在容器中运行 `ps`，只能看到该容器自己的进程。这是哪项 Linux 功能的作用？
  right:
    en: Namespaces
    zh: 命名空间
  wrong:
    - en: Control groups
      zh: 控制组（cgroup）
    - en: Capabilities
      zh: 权能
    - en: seccomp
      zh: seccomp
  explanation:
    en: Linux namespaces give processes their own view of the system, such as their own process list, network or hostname. They are unrelated to Kubernetes namespaces. Control groups account for resources, capabilities divide the privileges of root, and seccomp filters system calls.
    zh: Linux 命名空间让进程拥有独立的系统视图，例如自己的进程列表、网络或主机名，它与 Kubernetes 的命名空间无关。控制组管理资源用量，权能用于拆分 root 的特权，seccomp 用于过滤系统调用。
  link: https://man7.org/linux/man-pages/man7/namespaces.7.html

- id: cgroups-enforce-limits
  lesson: containers-and-vms
  text:
    en: On a Linux node, what enforces the CPU and memory limits of a running container?
    zh: 在 Linux 节点上，是什么在强制执行运行中容器的 CPU 和内存限制？
  right:
    en: The kernel, through cgroups
    zh: 内核，通过 cgroup
  wrong:
    - en: The scheduler, through metrics-server
      zh: 调度器，通过 metrics-server
    - en: The API server, through admission
      zh: API 服务器，通过准入控制
    - en: The kernel, through SELinux
      zh: 内核，通过 SELinux
  explanation:
    en: The kubelet and the runtime put each container into a control group (cgroup) with its limits, and the kernel enforces them. The scheduler and admission act before a container starts. SELinux controls what a process may access, not how much it uses.
    zh: kubelet 和运行时把每个容器放入设置了限制的控制组（cgroup），再由内核强制执行。调度器和准入控制只在容器启动之前起作用。SELinux 控制的是进程能访问什么，而不是能用多少资源。
  link: https://kubernetes.io/docs/concepts/architecture/cgroups/

- id: kubelet-calls-cri
  lesson: cri-cni-csi
  text:
    en: You can replace containerd with CRI-O on a node without rebuilding the kubelet. What makes this possible?
    zh: 在节点上把 containerd 换成 CRI-O，不需要重新编译 kubelet。这是因为什么？
  right:
    en: Both serve the same gRPC API, which the kubelet calls
    zh: 两者提供同一套 gRPC API，供 kubelet 调用
  wrong:
    - en: Both serve the Docker Engine API, which the kubelet calls
      zh: 两者都提供 Docker Engine API，供 kubelet 调用
    - en: The kubelet has a built-in driver for each of them
      zh: kubelet 为两者分别内置了驱动
    - en: Both get their Pods directly from the API server
      zh: 两者都直接从 API 服务器获取 Pod
  explanation:
    en: The Container Runtime Interface (CRI) is a gRPC API with which the kubelet pulls images and runs containers. Any runtime that implements it can be used, so the kubelet needs no code for a particular one. Runtimes do not talk to the API server.
    zh: 容器运行时接口（CRI）是一套 gRPC API，kubelet 通过它拉取镜像和运行容器。任何实现了 CRI 的运行时都可以使用，因此 kubelet 不需要针对特定运行时的代码。运行时不会与 API 服务器通信。
  link: https://kubernetes.io/docs/concepts/containers/cri/

- id: docker-images-run-on-containerd
  lesson: cloud-native
  text:
    en: A team builds its images with `docker build`. Their new cluster uses containerd, and has no Docker Engine. What must they do to run the images there?
    zh: 某团队用 `docker build` 构建镜像。他们的新集群使用 containerd，没有安装 Docker Engine。要在新集群中运行这些镜像，需要做什么？
  right:
    en: Use them as they are, since the format is standard
    zh: 直接使用，因为镜像格式是标准的
  wrong:
    - en: Rebuild them with a tool made for containerd
      zh: 用专门面向 containerd 的工具重新构建
    - en: Install `cri-dockerd` on every node
      zh: 在每个节点上安装 `cri-dockerd`
    - en: Turn on dockershim in the configuration of each kubelet
      zh: 在每个 kubelet 的配置中启用 dockershim
  explanation:
    en: Images from Docker work with every runtime that supports the Open Container Initiative (OCI) standards. Kubernetes 1.24 removed dockershim, which affected only Docker Engine as a node's runtime. `cri-dockerd` is needed only to keep using it in that role.
    zh: Docker 构建的镜像可以在任何支持开放容器计划（OCI）标准的运行时上运行。Kubernetes 1.24 移除了 dockershim，受影响的只是把 Docker Engine 用作节点运行时的做法。只有想继续这样做，才需要 `cri-dockerd`。
  link: https://kubernetes.io/blog/2022/02/17/dockershim-faq/

- id: runc-low-level-runtime
  lesson: cri-cni-csi
  text:
    en: containerd has pulled and unpacked an image. Which program does it call by default to create the container's process?
    zh: containerd 已经拉取并解压了镜像。它默认调用哪个程序来创建容器进程？
  right:
    en: "`runc`"
    zh: "`runc`"
  wrong:
    - en: "`crictl`"
      zh: "`crictl`"
    - en: "`dockerd`"
      zh: "`dockerd`"
    - en: "`buildkitd`"
      zh: "`buildkitd`"
  explanation:
    en: "`runc` is a low-level runtime that implements the OCI runtime specification: it sets up the isolation and starts the process. `crictl` is a client for inspecting a node's runtime, and BuildKit builds images. `dockerd` sits above containerd, and calls it."
    zh: "`runc` 是实现了 OCI 运行时规范的底层运行时，负责建立隔离环境并启动进程。`crictl` 是用来查看节点运行时的客户端，BuildKit 用于构建镜像。`dockerd` 位于 containerd 的上层，是它的调用方。"
  link: https://github.com/opencontainers/runc

- id: runtime-class-selects-runtime
  lesson: cri-cni-csi
  text:
    en: Some Pods should run with gVisor, which is installed on the nodes, and all others with the default runtime. How does a Pod choose gVisor?
    zh: 节点上已经安装了 gVisor。部分 Pod 要用它运行，其余的仍使用默认运行时。Pod 如何选择 gVisor？
  right:
    en: It names a RuntimeClass
    zh: 指定 RuntimeClass
  wrong:
    - en: It uses gVisor as its base image
      zh: 把 gVisor 用作基础镜像
    - en: It sets `runtime` in its `securityContext`
      zh: 在 `securityContext` 中设置 `runtime`
    - en: It runs in a namespace with the `restricted` level
      zh: 运行在 `restricted` 级别的命名空间中
  explanation:
    en: A RuntimeClass refers to a handler that is configured in the nodes' container runtime, and a Pod selects it with `runtimeClassName`. This is how sandboxes such as gVisor and Kata Containers are used. The image, the security context and the Pod Security level do not choose a runtime.
    zh: RuntimeClass 指向节点的容器运行时中配置好的处理程序，Pod 通过 `runtimeClassName` 选用它。gVisor 和 Kata Containers 等沙箱就是这样使用的。镜像、安全上下文和 Pod 安全级别都不能选择运行时。
  link: https://kubernetes.io/docs/concepts/containers/runtime-class/

- id: deleted-file-stays-in-layer
  lesson: images-and-dockerfile
  text:
    en: A Dockerfile copies a 200 MB archive into the image. A later instruction, `RUN rm`, deletes it. What is true of the resulting image?
    zh: 某个 Dockerfile 把一个 200 MB 的压缩包复制进镜像，后面的 `RUN rm` 指令又把它删除了。关于生成的镜像，哪种说法正确？
  right:
    en: The archive is hidden from containers, but still takes up space
    zh: 容器中看不到压缩包，但它仍然占用空间
  wrong:
    - en: The archive is gone, and its space is freed
      zh: 压缩包已被清除，空间也已释放
    - en: The archive is dropped when the image is pushed
      zh: 推送镜像时，压缩包会被丢弃
    - en: The archive is visible until a container runs the command
      zh: 容器执行该命令前，压缩包一直可见
  explanation:
    en: Each of these instructions adds a layer during the build, and a layer never changes. The later layer only marks the file as deleted, so the earlier one is still stored, pushed and pulled. Anyone with the image can extract the file, which matters for passwords too.
    zh: 构建时，这两条指令各自添加一个镜像层，而镜像层不会再改变。后一层只是把文件标记为已删除，前一层仍会被保存、推送和拉取。任何拿到镜像的人都能提取出这个文件，密码也是同样的道理。
  link: https://docs.docker.com/get-started/docker-concepts/building-images/understanding-image-layers/

- id: build-cache-order
  lesson: images-and-dockerfile
  text:
    en: A Dockerfile runs `COPY . .` and then installs the dependencies. Every small change to the source code repeats the slow installation. What avoids this?
    zh: 某个 Dockerfile 先执行 `COPY . .`，再安装依赖。源代码稍有改动，就要重复一遍缓慢的安装过程。怎样才能避免？
  right:
    en: Copy only the dependency list, install, then copy the rest
    zh: 先只复制依赖列表并安装，再复制其余文件
  wrong:
    - en: Give every build the same tag, to reuse its layers
      zh: 每次构建都使用同一个标签
    - en: Use `ADD` in place of `COPY` for the source code
      zh: 用 `ADD` 代替 `COPY` 来复制源代码
    - en: Build with `--no-cache`, to skip comparing files
      zh: 构建时加上 `--no-cache`
  explanation:
    en: The builder reuses cached layers up to the first instruction whose input changed, and repeats everything after it. So put the steps that rarely change first. The cache does not depend on the tag, `ADD` invalidates it as `COPY` does, and `--no-cache` repeats every step.
    zh: 构建工具会复用缓存的镜像层，直到遇到第一条输入有变化的指令，此后的步骤全部重做。因此应把很少变化的步骤放在前面。缓存与标签无关，`ADD` 和 `COPY` 一样会使缓存失效，而 `--no-cache` 会重做每一步。
  link: https://docs.docker.com/build/cache/optimize/

- id: multi-stage-build
  lesson: images-and-dockerfile
  text:
    en: A Dockerfile has two `FROM` instructions. The first stage compiles a program, and the second, based on Alpine, takes it with `COPY --from`. What does the final image contain?
    zh: 某个 Dockerfile 有两条 `FROM` 指令。第一阶段编译程序，第二阶段基于 Alpine，用 `COPY --from` 取得该程序。最终的镜像包含什么？
  right:
    en: Alpine plus the program, but no build tools
    zh: Alpine 和程序，不含编译器
  wrong:
    - en: Alpine and the program, with the compiler in a hidden layer
      zh: Alpine 和程序，编译器留在隐藏的镜像层中
    - en: Both base images, merged into one file system
      zh: 两个基础镜像合并而成的文件系统
    - en: The program alone, without either base image
      zh: 只有程序，不含任何基础镜像
  explanation:
    en: "In a multi-stage build, the image consists of the last stage: its base image and what you add to it. Build tools and source code stay behind in the earlier stage. The image is smaller, and has less software that could be attacked."
    zh: 在多阶段构建中，镜像只由最后一个阶段组成，即该阶段的基础镜像和你添加的内容。构建工具和源代码都留在之前的阶段。这样镜像更小，可能受到攻击的软件也更少。
  link: https://docs.docker.com/build/building/multi-stage/

- id: args-replace-cmd
  lesson: images-and-dockerfile
  text:
    en: 'An image has `ENTRYPOINT ["echo", "Hello"]` and `CMD ["world"]`. A Pod sets `args: ["team"]`, and no `command`. What does the container run?'
    zh: '某镜像设置了 `ENTRYPOINT ["echo", "Hello"]` 和 `CMD ["world"]`。Pod 设置了 `args: ["team"]`，没有设置 `command`。容器会运行什么？'
  right:
    en: "`echo Hello team`"
    zh: "`echo Hello team`"
  wrong:
    - en: "`echo Hello world team`"
      zh: "`echo Hello world team`"
    - en: "`echo Hello world`"
      zh: "`echo Hello world`"
    - en: "`echo team`"
      zh: "`echo team`"
  explanation:
    en: In a Pod, `args` replaces the image's `CMD`, and `command` replaces its `ENTRYPOINT`. Here the whole entrypoint stays, and gets the new argument in place of the default one.
    zh: 在 Pod 中，`args` 替换镜像的 `CMD`，`command` 替换镜像的 `ENTRYPOINT`。这里 `ENTRYPOINT` 完整保留，只是默认参数被换成了新的参数。
  link: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/

- id: digest-pins-image
  lesson: images-and-dockerfile
  text:
    en: Every node must run exactly the same image content, even if someone pushes to the repository again. How should the manifest refer to the image?
    zh: 即使有人再次向仓库推送，各节点运行的镜像内容也必须完全相同。清单应该如何引用这个镜像？
  right:
    en: By its SHA-256 digest
    zh: 使用 SHA-256 摘要
  wrong:
    - en: By a full version tag, such as `1.4.2`
      zh: 使用完整的版本标签，例如 `1.4.2`
    - en: By a tag that is the Git commit's ID
      zh: 使用 Git 提交 ID 作为标签
    - en: By the tag `stable`
      zh: 使用 `stable` 标签
  explanation:
    en: A digest is a hash of the image's content, so `app@sha256:…` always means the same image. A tag is only a name, whatever it looks like. Unless the registry forbids it, a push can move a tag to different content.
    zh: 摘要是镜像内容的哈希值，所以 `app@sha256:…` 始终指向同一个镜像。标签无论写成什么样，都只是一个名称。除非镜像仓库禁止，否则一次推送就能让标签指向不同的内容。
  link: https://kubernetes.io/docs/concepts/containers/images/#image-names

- id: default-pull-policy
  lesson: images-and-dockerfile
  text:
    en: You create a Pod with the image `shop:v2` and no `imagePullPolicy`. Its node already has that tag, but newer content has since been pushed under it. What does the node do?
    zh: 你创建了一个使用镜像 `shop:v2` 的 Pod，没有设置 `imagePullPolicy`。节点上已有这个标签的镜像，但后来有人用同一标签推送了新内容。节点会怎么做？
  right:
    en: It uses the cached image, with no check
    zh: 不做检查，直接用已缓存的版本
  wrong:
    - en: It asks the registry, and pulls the newer content
      zh: 询问镜像仓库，并拉取新内容
    - en: It runs its own copy, and restarts it after a background pull
      zh: 先运行本地的镜像，在后台拉取后再重启
    - en: It reports a conflict, and starts nothing
      zh: 报告冲突，不启动容器
  explanation:
    en: For a tag other than `latest`, the default policy is `IfNotPresent`, so the node uses the image that it has. With `latest` or no tag, the default is `Always`. Give each version its own tag, or nodes may run different code.
    zh: 标签不是 `latest` 时，默认策略是 `IfNotPresent`，所以节点会使用已有的镜像。标签为 `latest` 或未写标签时，默认策略是 `Always`。每个版本都应使用单独的标签，否则各节点可能运行不同的代码。
  link: https://kubernetes.io/docs/concepts/containers/images/#imagepullpolicy-defaulting

- id: image-pull-secrets
  lesson: images-and-dockerfile
  text:
    en: A Pod's image is in a private registry, and the credentials are in a Secret. How does the Pod make the kubelet use them?
    zh: 某个 Pod 的镜像位于私有仓库，凭据保存在一个 Secret 中。Pod 如何让 kubelet 使用这份凭据？
  right:
    en: It lists the Secret under `imagePullSecrets`
    zh: 在 `imagePullSecrets` 中列出该 Secret
  wrong:
    - en: It loads the Secret with `envFrom`
      zh: 用 `envFrom` 加载该 Secret
    - en: It mounts the Secret at `/root/.docker` in the container
      zh: 把该 Secret 挂载到容器的 `/root/.docker`
    - en: It passes the Secret to `docker login` in an init container
      zh: 在 Init 容器中把该 Secret 传给 `docker login`
  explanation:
    en: "`imagePullSecrets` names Secrets in the Pod's namespace, usually of the type `kubernetes.io/dockerconfigjson`. The node pulls an image before the container exists. So variables, mounted files and commands inside a container have no effect on the pull."
    zh: "`imagePullSecrets` 引用 Pod 所在命名空间中的 Secret，其类型通常是 `kubernetes.io/dockerconfigjson`。节点在容器创建之前就要拉取镜像，所以容器内的变量、挂载的文件和命令都不会影响拉取。"
  link: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/

- id: short-image-name-defaults
  lesson: images-and-dockerfile
  text:
    en: "A manifest says only `image: redis`. With default settings, which image does the node pull?"
    zh: "清单中只写了 `image: redis`。在默认设置下，节点会拉取哪个镜像？"
  right:
    en: The tag `latest`, from Docker Hub
    zh: Docker Hub 上标签为 `latest` 的镜像
  wrong:
    - en: The tag `latest`, from `registry.k8s.io`
      zh: "`registry.k8s.io` 上标签为 `latest` 的镜像"
    - en: The highest version number, from Docker Hub
      zh: Docker Hub 上版本号最高的镜像
    - en: The last upload, from the cluster's own registry
      zh: 集群自带的仓库中最近上传的镜像
  explanation:
    en: Without a registry's hostname, the name refers to Docker Hub, and without a tag, it means `latest`. That is an ordinary tag, which need not be the highest version. `registry.k8s.io` hosts the Kubernetes project's images, and a cluster has no built-in registry.
    zh: 不写仓库主机名时默认指 Docker Hub，不写标签时默认是 `latest`。`latest` 只是一个普通的标签，不一定是最高版本。`registry.k8s.io` 托管的是 Kubernetes 项目自己的镜像，而集群并不自带镜像仓库。
  link: https://kubernetes.io/docs/concepts/containers/images/#image-names

- id: container-changes-are-lost
  lesson: exec-and-debug
  text:
    en: You fix a file inside a running container with `kubectl exec`. The file is not on a volume. How long does the fix last?
    zh: 你用 `kubectl exec` 修改了运行中容器里的一个文件，该文件不在任何卷上。这项修改能保留多久？
  right:
    en: Until this container's next restart
    zh: 保留至容器下次启动前
  wrong:
    - en: Until the Pod is deleted, even if the container restarts
      zh: 直到 Pod 被删除，容器重启不受影响
    - en: Until the node pulls the image again
      zh: 直到节点重新拉取镜像
    - en: Permanently, as part of the image
      zh: 永久保留，成为镜像的一部分
  explanation:
    en: A container's changes go into its own writable layer, and the image stays unchanged. On a restart, the kubelet creates a new container from the image, so the changes are lost. Make a lasting fix in a new image or in the manifest.
    zh: 容器所做的修改写入它自己的可写层，镜像本身不变。重启时，kubelet 会根据镜像创建新容器，修改随之丢失。要让修复长期有效，应构建新镜像或修改清单。
  link: https://kubernetes.io/docs/concepts/containers/#container-images

- id: pause-container-purpose
  lesson: your-first-pod
  text:
    en: With containerd, each Pod has a `pause` container that is not in its manifest. What is it for?
    zh: 使用 containerd 时，每个 Pod 都有一个清单中没有写的 `pause` 容器。它有什么作用？
  right:
    en: It keeps the Pod's network in place while the others restart
    zh: 在其他容器重启期间维持 Pod 的网络和地址
  wrong:
    - en: It suspends the other containers when memory is short
      zh: 在节点内存不足时暂停其他容器
    - en: It runs the probes of the other containers
      zh: 对其他容器执行探针检查
    - en: It collects the other containers' logs for the kubelet
      zh: 收集其他容器的日志
  explanation:
    en: The pause container starts first, and then only sleeps. The other containers share its network, so the Pod keeps its IP address when they restart. The kubelet runs probes, and the container runtime writes the logs.
    zh: pause 容器最先启动，之后一直休眠。其他容器共用它的网络，所以它们重启时 Pod 的 IP 地址保持不变。探针由 kubelet 执行，日志由容器运行时写入。
  link: https://kubernetes.io/docs/concepts/windows/intro/#pause-container

- id: cpu-limit-throttles
  lesson: requests-and-limits
  text:
    en: A program tries to use more CPU than its container's limit allows. The node has idle CPUs. What happens?
    zh: 某程序试图使用超过其容器限制的 CPU，而节点上还有空闲的 CPU。会发生什么？
  right:
    en: It is throttled, and runs more slowly
    zh: 它受到节流，运行变慢
  wrong:
    - en: It is killed, and the container restarts
      zh: 它被终止，容器随后重启
    - en: It gets the idle CPUs until others need them
      zh: 它可以使用空闲的 CPU，直到其他容器需要
    - en: Its Pod is evicted from the node
      zh: 它的 Pod 被驱逐
  explanation:
    en: "A CPU limit is a hard cap: the program must wait for its next share of CPU time, even on an idle node. It is not killed or evicted for this. A container may use spare CPU above its request, but never above its limit."
    zh: CPU 限制是硬性上限：即使节点空闲，程序也必须等待下一份 CPU 时间。它不会因此被终止或驱逐。容器可以使用超出其请求的空闲 CPU，但不能超过限制。
  link: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#requests-and-limits
