- id: template-change-starts-rollout
  lesson: a-new-coat-of-paint
  text:
    en: Which of these changes makes a Deployment replace its running Pods?
    zh: 下列哪项改动会让 Deployment 替换正在运行的 Pod？
  right:
    en: Adding an environment variable to one of its containers
    zh: 给容器添加环境变量
  wrong:
    - en: Raising its number of replicas from 3 to 5
      zh: 把它的副本数从 3 增加到 5
    - en: Editing a ConfigMap that its containers read
      zh: 修改它的容器所读取的 ConfigMap
    - en: Pushing a new image under the tag that it uses
      zh: 用它正在使用的标签推送新镜像
  explanation:
    en: A rollout starts only when the Pod template changes, and a container's variables are part of that template. Scaling keeps the existing Pods. Kubernetes does not start a rollout for a changed ConfigMap or a moved image tag; `kubectl rollout restart` starts one by hand.
    zh: 只有 Pod 模板发生变化才会触发上线，而容器的环境变量正是模板的一部分。扩容会保留现有的 Pod。ConfigMap 被修改或镜像标签指向新镜像都不会触发上线，这时可以用 `kubectl rollout restart` 手动触发。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#updating-a-deployment

- id: surge-and-unavailable-limits
  lesson: a-new-coat-of-paint
  text:
    en: "A Deployment has 10 replicas, `maxSurge: 2` and `maxUnavailable: 1`. Not counting terminating Pods, which limits apply during a rolling update?"
    zh: "某 Deployment 有 10 个副本，设置了 `maxSurge: 2` 和 `maxUnavailable: 1`。不计正在终止的 Pod，滚动更新期间的数量限制是什么？"
  right:
    en: At most 12 Pods, and at least 9 available
    zh: 最多 12 个 Pod，至少 9 个可用
  wrong:
    - en: At most 11 Pods, and at least 8 available
      zh: 最多 11 个 Pod，至少 8 个可用
    - en: At most 12 Pods, and at least 11 available
      zh: 最多 12 个 Pod，至少 11 个可用
    - en: At most 10 Pods, and at least 9 available
      zh: 最多 10 个 Pod，至少 9 个可用
  explanation:
    en: "Both values count from the desired number of replicas. `maxSurge` allows extra Pods: 10 plus 2. `maxUnavailable` allows missing ones: 10 minus 1."
    zh: 这两个值都以期望的副本数为基准。`maxSurge` 是允许多出的 Pod 数，即 10 加 2；`maxUnavailable` 是允许不可用的 Pod 数，即 10 减 1。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment

- id: recreate-avoids-two-versions
  lesson: a-new-coat-of-paint
  text:
    en: Two versions of an application must not run at the same time during an update. A short outage is acceptable. How should its Deployment of 3 replicas be configured?
    zh: 某应用在更新期间不能同时运行两个版本，但可以接受短暂中断。它的 Deployment 有 3 个副本，应如何配置？
  right:
    en: With the strategy type `Recreate`
    zh: 把策略类型设为 `Recreate`
  wrong:
    - en: With the strategy type `OnDelete`
      zh: 把策略类型设为 `OnDelete`
    - en: "With `maxSurge: 0` and `maxUnavailable: 1`"
      zh: "设置 `maxSurge: 0` 和 `maxUnavailable: 1`"
    - en: "With `revisionHistoryLimit: 0`"
      zh: "设置 `revisionHistoryLimit: 0`"
  explanation:
    en: "`Recreate` stops all old Pods before it creates new ones. Replacing Pods one at a time mixes the versions, even without extra Pods. `OnDelete` exists only for StatefulSets and DaemonSets, and `revisionHistoryLimit` sets how many old ReplicaSets are kept."
    zh: "`Recreate` 会先停止所有旧 Pod，再创建新 Pod。逐个替换时，即使没有多出的 Pod，两个版本也会并存。`OnDelete` 只适用于 StatefulSet 和 DaemonSet，`revisionHistoryLimit` 设置的是保留多少个旧 ReplicaSet。"
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#recreate-deployment

- id: stuck-rollout-is-only-reported
  lesson: a-new-coat-of-paint
  text:
    en: The new Pods of a rolling update never become ready. What does the Deployment controller do when `progressDeadlineSeconds` has passed?
    zh: 滚动更新创建的新 Pod 始终无法就绪。超过 `progressDeadlineSeconds` 后，Deployment 控制器会怎么做？
  right:
    en: It reports the failure in the status, and keeps the remaining old Pods
    zh: 在状态中报告失败，并保留剩余的旧 Pod
  wrong:
    - en: It rolls back to the last revision whose Pods were all ready
      zh: 回滚到所有 Pod 都曾就绪的最近一个版本
    - en: It deletes the remaining old Pods, to complete the update
      zh: 删除剩余的旧 Pod，以完成更新
    - en: It scales the Deployment to zero until someone fixes it
      zh: 把 Deployment 缩容到零，等待有人修复
  explanation:
    en: "The controller sets the condition `Progressing` to `False`, with the reason `ProgressDeadlineExceeded`, and takes no other action. The remaining old Pods keep serving. A Deployment never rolls back by itself: a person or another tool must do that."
    zh: 控制器会把 `Progressing` 状况设为 `False`，原因为 `ProgressDeadlineExceeded`，此外不采取任何措施。剩余的旧 Pod 继续提供服务。Deployment 从不自动回滚，必须由人或其他工具来执行。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment

- id: rollback-restores-template-only
  lesson: a-new-coat-of-paint
  text:
    en: A Deployment runs 3 replicas of `shop:v1`. You update it to `shop:v2`, scale it to 5, and then run `kubectl rollout undo`. What runs afterwards?
    zh: 某 Deployment 运行着 `shop:v1` 的 3 个副本。你把它更新到 `shop:v2`，扩容到 5 个副本，然后运行 `kubectl rollout undo`。之后运行的是什么？
  right:
    en: 5 replicas of `shop:v1`
    zh: "`shop:v1` 的 5 个副本"
  wrong:
    - en: 3 replicas of `shop:v1`
      zh: "`shop:v1` 的 3 个副本"
    - en: 3 replicas of `shop:v2`
      zh: "`shop:v2` 的 3 个副本"
    - en: 5 replicas of `shop:v2`
      zh: "`shop:v2` 的 5 个副本"
  explanation:
    en: A revision records only the Pod template, and scaling creates no revision. The rollback therefore restores the previous image, and leaves the number of replicas as it is.
    zh: 修订版本只记录 Pod 模板，扩缩容不会产生新的修订版本。因此回滚会恢复之前的镜像，而副本数保持不变。
  link: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment

- id: canary-share-follows-pods
  lesson: canary-and-blue-green
  text:
    en: "One Service selects the ready Pods of two Deployments: 8 of the stable version and 2 of a canary. With default settings, about what share of new connections reaches the canary?"
    zh: 一个 Service 同时选中两个 Deployment 的就绪 Pod：稳定版 8 个，金丝雀版 2 个。在默认设置下，大约多大比例的新连接会到达金丝雀版？
  right:
    en: 20%
    zh: 20%
  wrong:
    - en: 25%
      zh: 25%
    - en: 50%
      zh: 50%
    - en: 0%
      zh: 0%
  explanation:
    en: A Service knows only Pods, not the Deployments that own them, and spreads connections about evenly over all of them. The canary has 2 of the 10 Pods. For a share that does not depend on the number of Pods, use weighted routing, as in Gateway API.
    zh: Service 只知道 Pod，不关心它们属于哪个 Deployment，并把连接大致均匀地分给所有 Pod。金丝雀版占 10 个 Pod 中的 2 个。若要让比例与 Pod 数量无关，可以使用按权重的路由，例如 Gateway API。
  link: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments

- id: blue-green-switches-at-once
  lesson: canary-and-blue-green
  text:
    en: A team starts a full copy of the new version beside the old one, tests it, and then moves all users to it in one step. The old version stays running, in case they must switch back. What is this method called?
    zh: 团队在旧版本旁边启动一整套新版本，测试之后一次性把所有用户切换过去。旧版本继续运行，以备切回。这种方法叫什么？
  right:
    en: Blue-green deployment
    zh: 蓝绿部署
  wrong:
    - en: Canary deployment
      zh: 金丝雀部署
    - en: Rolling update
      zh: 滚动更新
    - en: Shadow deployment
      zh: 影子部署
  explanation:
    en: A blue-green deployment switches all traffic at once, for example by changing a Service's selector, and needs resources for both versions. A canary gets a small share of users first, and a rolling update replaces Pods gradually. A shadow deployment gets copies of requests, and users never see its answers.
    zh: 蓝绿部署一次性切换全部流量（例如修改 Service 的选择算符），需要同时容纳两个版本的资源。金丝雀部署先接收一小部分用户，滚动更新则逐步替换 Pod。影子部署接收的是请求的副本，用户看不到它的响应。
  link: https://glossary.cncf.io/blue-green-deployment/

- id: gitops-agent-pulls
  lesson: gitops
  text:
    en: Which way of releasing follows the GitOps principles?
    zh: 哪种发布方式符合 GitOps 原则？
  right:
    en: An agent keeps fetching the manifests from a repository and applying them
    zh: 由代理程序持续从仓库拉取清单并应用
  wrong:
    - en: A pipeline runs `kubectl apply` once after each merge to the main branch
      zh: 每次合并到主分支后，由流水线运行一次 `kubectl apply`
    - en: A nightly job exports the cluster's objects and commits them
      zh: 每晚由任务导出集群中的对象并提交到仓库
    - en: An administrator applies each reviewed commit from a laptop
      zh: 由管理员在自己的电脑上应用每个经过评审的提交
  explanation:
    en: In GitOps, the desired state is declarative and versioned, and software agents pull it and reconcile continuously. A pipeline or a person pushes a change once, and does not notice later differences. An export is a backup, in which the cluster is the source of truth.
    zh: 在 GitOps 中，期望状态是声明式且有版本记录的，由软件代理自动拉取并持续调谐。流水线或人工只是推送一次变更，无法发现之后出现的偏差。导出对象只是备份，此时事实来源仍然是集群。
  link: https://opengitops.dev/

- id: gitops-rollback-by-revert
  lesson: gitops
  text:
    en: Flux manages a Deployment from a Git repository, and the latest commit released a broken image. How do you return to the previous image so that the change lasts?
    zh: Flux 根据 Git 仓库管理一个 Deployment，最新的提交发布了有问题的镜像。怎样退回之前的镜像，才能让改动持久生效？
  right:
    en: Revert the commit, and push the result
    zh: 还原该提交，并推送结果
  wrong:
    - en: Run `kubectl rollout undo` on the Deployment
      zh: 对该 Deployment 运行 `kubectl rollout undo`
    - en: Apply the older manifest with kubectl
      zh: 用 kubectl 应用旧的清单
    - en: Delete the newest ReplicaSet
      zh: 删除最新的 ReplicaSet
  explanation:
    en: The repository holds the desired state, so the fix must go there. A change made with kubectl is configuration drift, and Flux undoes it at its next reconciliation. A deleted ReplicaSet is created again by its Deployment.
    zh: 期望状态保存在仓库中，所以修复必须提交到仓库。用 kubectl 做的改动属于配置漂移，Flux 会在下一次调谐时将其撤销。被删除的 ReplicaSet 则会由 Deployment 重新创建。
  link: https://fluxcd.io/flux/concepts/#reconciliation

- id: argo-cd-out-of-sync
  lesson: gitops
  text:
    en: Argo CD shows an application as `Healthy` and `OutOfSync`. What does this mean?
    zh: Argo CD 显示某个应用的状态为 `Healthy` 和 `OutOfSync`。这表示什么？
  right:
    en: It works, but its live objects differ from those in Git
    zh: 应用运行正常，但实际对象与 Git 中的不一致
  wrong:
    - en: It works, but its replicas hold different data
      zh: 应用运行正常，但各副本的数据不一致
    - en: It works, but the registry has a newer image
      zh: 应用运行正常，但镜像仓库中有更新的镜像
    - en: It works, but Argo CD is older than the cluster
      zh: 应用运行正常，但 Argo CD 的版本比集群旧
  explanation:
    en: Argo CD is a GitOps tool that reports two separate things. Health says whether the workloads run correctly, and sync status says whether the live objects match the desired state. `OutOfSync` follows a commit that is not applied yet, or a change made directly in the cluster.
    zh: Argo CD 是一种 GitOps 工具，它分别报告两件事：健康状态表示工作负载是否正常运行，同步状态表示实际对象是否符合期望状态。有提交尚未应用，或有人直接修改了集群，都会导致 `OutOfSync`。
  link: https://argo-cd.readthedocs.io/en/stable/core_concepts/

- id: helm-release-is-an-installation
  lesson: helm
  text:
    en: You install the same Helm chart twice in one cluster, under the names `blog` and `docs`. What does Helm call `blog` and `docs`?
    zh: 你在同一个集群中把同一个 Helm Chart 安装了两次，分别命名为 `blog` 和 `docs`。Helm 把 `blog` 和 `docs` 称为什么？
  right:
    en: Releases
    zh: Release（发布）
  wrong:
    - en: Revisions
      zh: Revision（修订版本）
    - en: Subcharts
      zh: Subchart（子 Chart）
    - en: Repositories
      zh: Repository（仓库）
  explanation:
    en: A chart is a package, and each installation of it is a release with its own name. Every upgrade or rollback adds a revision to a release. A repository stores charts, and a subchart is a chart that another chart includes.
    zh: Chart 是软件包，它的每一次安装都是一个有自己名称的 Release。每次升级或回滚都会为 Release 增加一个修订版本。仓库用于存放 Chart，子 Chart 是被另一个 Chart 包含的 Chart。
  link: https://helm.sh/docs/intro/using_helm/

- id: helm-values-configure-chart
  lesson: helm
  text:
    en: A public Helm chart runs one replica by default, and has a setting for this number. You need three, also after later upgrades. What is the usual way?
    zh: 某个公开的 Helm Chart 默认运行一个副本，并提供了调整副本数的设置。你需要三个副本，且以后升级后也保持不变。通常怎么做？
  right:
    en: Keep a file with your own values, and pass it with `-f`
    zh: 维护一个自己的配置值文件，并用 `-f` 传入
  wrong:
    - en: Download the chart, and edit its `templates` directory
      zh: 下载该 Chart，修改其 `templates` 目录
    - en: Set the number in the file `Chart.yaml`
      zh: 在 `Chart.yaml` 文件中设置副本数
    - en: Run `kubectl scale` once after the installation
      zh: 安装后运行一次 `kubectl scale`
  explanation:
    en: Values fill in a chart's templates, and your own values override its defaults without changing the chart. Edited templates would have to be edited again for each chart version. `Chart.yaml` holds metadata such as the name and version, and an upgrade can undo a change made with kubectl.
    zh: 配置值（values）用于填充 Chart 的模板，你自己的配置值会覆盖默认值，而无需改动 Chart。如果修改模板，每个 Chart 版本都得重新改一遍。`Chart.yaml` 保存的是名称、版本等元数据；用 kubectl 做的改动则可能被升级撤销。
  link: https://helm.sh/docs/chart_template_guide/values_files/

- id: kustomize-base-and-overlays
  lesson: kustomize
  text:
    en: Staging and production use almost the same manifests. How does Kustomize let a team describe the differences without copying the files?
    zh: 预发布环境和生产环境使用的清单几乎相同。Kustomize 如何让团队不复制文件就能描述两者的差异？
  right:
    en: Each environment has an overlay that patches a shared base
    zh: 每个环境有一个覆盖层，对共用的基准打补丁
  wrong:
    - en: Each environment has variables that fill in shared templates
      zh: 每个环境有一组变量，用来填充共用的模板
    - en: Each environment has its own Git branch
      zh: 每个环境有一个自己的 Git 分支
    - en: A controller in each cluster rewrites the objects
      zh: 每个集群中有一个控制器负责改写对象
  explanation:
    en: "Kustomize builds on plain manifests: a base holds what is shared, and an overlay adds patches, images or a namespace. It has no template language; filling in templates is how Helm works. It runs on the client, as in `kubectl apply -k`, and needs neither Git nor a controller."
    zh: Kustomize 以普通清单为基础：基准（base）保存共用的内容，覆盖层（overlay）添加补丁、镜像或命名空间。它没有模板语言，填充模板是 Helm 的做法。它在客户端运行（例如 `kubectl apply -k`），既不需要 Git，也不需要控制器。
  link: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/#bases-and-overlays

- id: continuous-deployment-no-approval
  lesson: gitops
  text:
    en: A pipeline builds and tests every change, and keeps it ready for production. A person then approves each release. Which change would turn this into continuous deployment?
    zh: 某流水线会构建并测试每一项变更，使其随时可以上线，之后由人工批准每次发布。做出哪项改变后，它才算持续部署？
  right:
    en: Sending whatever passes the tests to users automatically
    zh: 通过测试的变更自动交付给用户
  wrong:
    - en: Merging into the main branch at least once a day
      zh: 每天至少向主分支合并一次
    - en: Publishing a container image for every commit
      zh: 为每个提交发布一个容器镜像
    - en: Installing every build in staging automatically
      zh: 把每个构建自动安装到预发布环境
  explanation:
    en: "The pipeline already does continuous delivery: every change could be released. Continuous deployment also removes the manual approval before production. Frequent merges and automatic builds are continuous integration, and an automatic staging step is still part of delivery."
    zh: 这条流水线已经做到了持续交付：每项变更都可以发布。持续部署则进一步取消了上生产环境之前的人工批准。频繁合并和自动构建属于持续集成，自动部署到预发布环境仍属于持续交付。
  link: https://glossary.cncf.io/continuous-deployment/

- id: progressive-delivery-controller
  lesson: canary-and-blue-green
  text:
    en: A team wants traffic to move to a new version in steps, and to move back automatically if the error rate rises. Which tool is built for this?
    zh: 团队希望流量分步切换到新版本，并在错误率上升时自动切回。哪个工具是专为此设计的？
  right:
    en: Argo Rollouts
    zh: Argo Rollouts
  wrong:
    - en: Argo Workflows
      zh: Argo Workflows
    - en: Kustomize
      zh: Kustomize
    - en: Tekton
      zh: Tekton
  explanation:
    en: This is progressive delivery. Argo Rollouts, like Flagger, shifts traffic in steps and checks metrics to decide whether to continue or abort. Argo Workflows and Tekton run general pipelines of tasks, and Kustomize only builds manifests.
    zh: 这称为渐进式交付。Argo Rollouts 和 Flagger 一样，会分步切换流量，并根据指标决定继续还是中止。Argo Workflows 和 Tekton 运行的是通用的任务流水线，Kustomize 只负责生成清单。
  link: https://argo-rollouts.readthedocs.io/en/stable/

- id: diff-before-apply
  lesson: one-too-many
  text:
    en: Before a release, a reviewer wants to see which fields of the live objects `app.yaml` would change, without changing them. Which command shows this?
    zh: 发布之前，评审者想知道 `app.yaml` 会改变集群中对象的哪些字段，但不想真的修改它们。哪条命令能显示这些内容？
  right:
    en: "`kubectl diff -f app.yaml`"
    zh: "`kubectl diff -f app.yaml`"
  wrong:
    - en: "`kubectl get -f app.yaml`"
      zh: "`kubectl get -f app.yaml`"
    - en: "`kubectl describe -f app.yaml`"
      zh: "`kubectl describe -f app.yaml`"
    - en: "`kubectl apply -f app.yaml --dry-run=client`"
      zh: "`kubectl apply -f app.yaml --dry-run=client`"
  explanation:
    en: "`kubectl diff` compares the live objects with what they would be after an apply. `get` and `describe` show only the current state. The client-side dry run prints one line for each object, not the changed fields."
    zh: "`kubectl diff` 会比较集群中的对象与应用清单之后的结果。`get` 和 `describe` 只显示当前状态。客户端试运行只为每个对象输出一行，不会列出变化的字段。"
  link: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_diff/
