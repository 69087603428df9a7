- id: api-access-stages-order
  lesson: api-request
  text:
    en: In which order does the API server check a request to create a Pod?
    zh: API 服务器按什么顺序检查一个创建 Pod 的请求？
  right:
    en: Authentication, authorization, admission control
    zh: 身份认证、鉴权、准入控制
  wrong:
    - en: Authorization, authentication, admission control
      zh: 鉴权、身份认证、准入控制
    - en: Admission control, authentication, authorization
      zh: 准入控制、身份认证、鉴权
    - en: Authentication, admission control, authorization
      zh: 身份认证、准入控制、鉴权
  explanation:
    en: The API server first finds out who is calling (authentication), then whether that user may do this (authorization). Only then does admission control look at the object, and change or reject it. The object is stored if all stages pass.
    zh: API 服务器先确认调用者是谁（身份认证），再判断该用户能否执行此操作（鉴权）。之后准入控制才会检查对象本身，并修改或拒绝它。所有阶段都通过后，对象才会被存储。
  link: https://kubernetes.io/docs/concepts/security/controlling-access/

- id: secret-manifest-is-only-encoded
  lesson: secrets
  text:
    en: A developer pushes a Secret manifest to a public repository. The password under `data` looks like `c2hvcDEyMw==`. What does a reader need to recover it?
    zh: 开发者把一份 Secret 清单推送到了公开仓库，`data` 下的密码形如 `c2hvcDEyMw==`。看到它的人需要什么才能还原密码？
  right:
    en: "No key: a common decoding tool is enough"
    zh: 不需要密钥，常见的解码工具就够了
  wrong:
    - en: The private key of the cluster's certificate authority
      zh: 集群证书颁发机构的私钥
    - en: A token of a ServiceAccount in that namespace
      zh: 该命名空间中某个 ServiceAccount 的令牌
    - en: A lot of guessing, because the value is a hash
      zh: 大量的猜测，因为这个值是哈希值
  explanation:
    en: The values under `data` are in base64, which is an encoding, not encryption or a hash. Anyone can reverse it with `base64 -d`. Treat this password as leaked, and change it.
    zh: "`data` 下的值采用 base64，这只是一种编码，既不是加密也不是哈希。任何人都能用 `base64 -d` 还原。应当把这个密码视为已泄露并立即更换。"
  link: https://kubernetes.io/docs/concepts/security/secrets-good-practices/

- id: encrypt-secrets-at-rest
  lesson: secrets
  text:
    en: A team worries that someone who steals a snapshot of etcd could read the Secrets in it. Which measure addresses this?
    zh: 团队担心有人窃取 etcd 快照后读出其中的 Secret。哪项措施能解决这个问题？
  right:
    en: Configure encryption at rest in the API server's settings
    zh: 为 API 服务器启用静态加密
  wrong:
    - en: Require TLS between the API server and etcd
      zh: 要求 API 服务器与 etcd 之间使用 TLS
    - en: Remove the right to read Secrets from all Roles
      zh: 从所有 Role 中去掉读取 Secret 的权限
    - en: "Set `immutable: true` on every Secret"
      zh: "为每个 Secret 设置 `immutable: true`"
  explanation:
    en: With encryption at rest, the API server encrypts Secrets before it writes them to etcd; existing ones must be written again. TLS protects data only in transit, and Roles apply only to requests to the API server. `immutable` prevents changes, not reading.
    zh: 启用静态加密后，API 服务器会先加密 Secret 再写入 etcd；已有的 Secret 需要重新写入一次。TLS 只保护传输中的数据，Role 只对发往 API 服务器的请求有效。`immutable` 阻止的是修改，而不是读取。
  link: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/

- id: role-binding-to-cluster-role
  lesson: rbac
  text:
    en: A ClusterRole allows listing Pods. A RoleBinding in the namespace `dev` grants it to Ana, who has no other permissions. Where can she list Pods?
    zh: 某个 ClusterRole 允许列出 Pod。命名空间 `dev` 中的一个 RoleBinding 把它授予了 Ana，她没有其他权限。她可以在哪里列出 Pod？
  right:
    en: In `dev`, and in no other namespace
    zh: 仅限 `dev`，其他命名空间都不行
  wrong:
    - en: In every namespace of the cluster
      zh: 集群的所有命名空间
    - en: In `dev` and in the namespace `default`
      zh: "`dev` 和 `default` 两个命名空间"
    - en: "Nowhere: a RoleBinding can refer only to a Role"
      zh: 哪里都不行：RoleBinding 只能引用 Role
  explanation:
    en: A RoleBinding grants permissions only in its own namespace, even when it refers to a ClusterRole. This lets you define a role once and use it in many namespaces. For all namespaces, Ana would need a ClusterRoleBinding.
    zh: RoleBinding 只在它所在的命名空间内授予权限，即使引用的是 ClusterRole 也一样。这样，角色只需定义一次，就能在多个命名空间中复用。要覆盖所有命名空间，Ana 需要 ClusterRoleBinding。
  link: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#rolebinding-and-clusterrolebinding

- id: rbac-is-additive
  lesson: rbac
  text:
    en: In one namespace, a user is bound to a Role that allows `get` and `delete` on Pods. Later, the user is also bound to a Role that allows only `get` on Pods. Can the user still delete Pods there?
    zh: 在某个命名空间中，用户绑定了一个允许对 Pod 执行 `get` 和 `delete` 的 Role，后来又绑定了一个只允许对 Pod 执行 `get` 的 Role。该用户还能在那里删除 Pod 吗？
  right:
    en: "Yes: the permissions of all bindings add up"
    zh: 能：所有绑定的权限会累加
  wrong:
    - en: "Yes: the oldest binding takes precedence"
      zh: 能：最早的绑定优先
    - en: "No: the newest binding takes precedence"
      zh: 不能：最新的绑定优先
    - en: "No: the most restrictive Role takes precedence"
      zh: 不能：限制最严格的 Role 优先
  explanation:
    en: RBAC has no deny rules and no order of precedence. A request is allowed if any bound role allows it. To take a permission away, remove it from the role or remove the binding.
    zh: RBAC 既没有拒绝规则，也没有优先级。只要任意一个已绑定的角色允许，请求就会被允许。要收回权限，只能从角色中删去它，或者删除相应的绑定。
  link: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#role-and-clusterrole

- id: service-account-for-workloads
  lesson: rbac
  text:
    en: A program in a Pod must list ConfigMaps through the Kubernetes API. What is the recommended way to give it an identity?
    zh: Pod 中的程序需要通过 Kubernetes API 列出 ConfigMap。推荐用什么方式为它提供身份？
  right:
    en: Create a ServiceAccount for it, and name that in the Pod
    zh: 为它创建 ServiceAccount，并在 Pod 中指定
  wrong:
    - en: Mount the kubeconfig of the Pod's developer
      zh: 挂载该 Pod 开发者的 kubeconfig
    - en: Set `runAsUser` to the ID of a cluster user
      zh: 把 Pod 的 `runAsUser` 设为某个集群用户的 ID
    - en: Mount the client certificate of the node's kubelet
      zh: 挂载节点上 kubelet 的客户端证书
  explanation:
    en: A ServiceAccount is the identity of a workload. The Pod gets a short-lived token for it, and you grant it only the permissions that it needs. Borrowed credentials give too many rights, and `runAsUser` sets a Linux user, which means nothing to the API server.
    zh: ServiceAccount 是工作负载的身份。Pod 会获得它的短期令牌，你只需授予它必要的权限。借用别人的凭据会带来过多权限；`runAsUser` 设置的是 Linux 用户，与 API 服务器的身份认证无关。
  link: https://kubernetes.io/docs/concepts/security/service-accounts/

- id: user-name-from-certificate
  lesson: certificates-and-users
  text:
    en: A person calls the API server with a client certificate that the cluster trusts. Where does the API server get the user name from?
    zh: 某人使用集群信任的客户端证书访问 API 服务器。API 服务器从哪里得到用户名？
  right:
    en: The subject's Common Name (CN)
    zh: 主体的通用名（CN）字段
  wrong:
    - en: The Organization (O) in the certificate
      zh: 证书中的组织（O）
    - en: The User object that holds the certificate
      zh: 保存该证书的 User 对象
    - en: The name of the user entry in the kubeconfig
      zh: kubeconfig 中用户条目的名称
  explanation:
    en: "The Common Name of the certificate's subject is the user name, and its Organization fields are the groups. Kubernetes has no User objects: people are managed outside the cluster. The name of a kubeconfig entry is local, and is never sent."
    zh: 证书主体的通用名称就是用户名，组织字段则是用户所属的组。Kubernetes 没有 User 对象，普通用户在集群之外管理。kubeconfig 条目的名称只在本地使用，不会发送出去。
  link: https://kubernetes.io/docs/reference/access-authn-authz/authentication/

- id: unauthorized-means-bad-credentials
  lesson: certificates-and-users
  text:
    en: The API server answers a script's request with `401 Unauthorized`. Which cause fits this answer?
    zh: API 服务器对某个脚本的请求返回了 `401 Unauthorized`。哪种原因与此相符？
  right:
    en: The token that was sent has expired
    zh: 令牌已经过期
  wrong:
    - en: No Role allows the requested verb
      zh: 没有任何 Role 允许所请求的动作
    - en: The namespace's ResourceQuota is used up
      zh: 命名空间的 ResourceQuota 已用完
    - en: The object has an invalid field
      zh: 对象中有无效字段
  explanation:
    en: "Despite its name, 401 means that authentication failed: the credentials were not accepted. A known user who lacks a permission gets `403 Forbidden`, and so does a request that exceeds a quota. An invalid field gives 422."
    zh: 401 表示身份认证失败，也就是凭据未被接受。身份已确认但缺少权限时返回 `403 Forbidden`，超出配额的请求也是如此。字段无效则返回 422。
  link: https://kubernetes.io/docs/concepts/security/controlling-access/#authentication

- id: strictest-pod-security-level
  lesson: security-contexts
  text:
    en: Which level of the Pod Security Standards requires containers to drop all Linux capabilities and to forbid privilege escalation?
    zh: Pod 安全性标准中的哪个级别要求容器丢弃所有 Linux 权能，并禁止特权提升？
  right:
    en: "`restricted`"
    zh: "`restricted`"
  wrong:
    - en: "`baseline`"
      zh: "`baseline`"
    - en: "`privileged`"
      zh: "`privileged`"
    - en: "`RuntimeDefault`"
      zh: "`RuntimeDefault`"
  explanation:
    en: The three levels are `privileged` (no limits), `baseline` (blocks known ways to gain privileges, such as host namespaces) and `restricted`, which adds these requirements. `RuntimeDefault` is a type of seccomp profile, not a level.
    zh: 三个级别分别是 `privileged`（不加限制）、`baseline`（阻止已知的提权途径，例如使用主机命名空间）和 `restricted`，上述要求来自最后一个。`RuntimeDefault` 是一种 seccomp 配置类型，不是级别。
  link: https://kubernetes.io/docs/concepts/security/pod-security-standards/

- id: pod-security-spares-running-pods
  lesson: security-contexts
  text:
    en: You add the label `pod-security.kubernetes.io/enforce=baseline` to a namespace in which a privileged Pod is already running. What happens to that Pod?
    zh: 某命名空间中已有一个特权 Pod 在运行，你为该命名空间加上了标签 `pod-security.kubernetes.io/enforce=baseline`。这个 Pod 会怎样？
  right:
    en: It keeps running, but a replacement would be rejected
    zh: 继续运行，但用来替换它的 Pod 会被拒绝
  wrong:
    - en: It is evicted as soon as its grace period has passed
      zh: 宽限期一过就被驱逐
    - en: It is restarted, with the forbidden settings removed
      zh: 被去掉违规设置后重新启动
    - en: It keeps running, and a replacement would be exempt too
      zh: 继续运行，用来替换它的 Pod 也会被豁免
  explanation:
    en: "Pod Security Admission checks requests to the API server. It never changes or evicts running Pods: you only get a warning when you set the label. A new Pod with the same settings is rejected, so the problem may first appear at the next rollout."
    zh: Pod 安全性准入检查的是发往 API 服务器的请求，从不修改或驱逐运行中的 Pod，只会在你设置标签时给出警告。带有相同设置的新 Pod 会被拒绝，所以问题可能到下一次上线时才暴露。
  link: https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-namespace-labels/

- id: run-as-non-root-only-checks
  lesson: security-contexts
  text:
    en: "An image runs as root by default. A Pod uses it with `runAsNonRoot: true`, and sets no `runAsUser`. What happens?"
    zh: "某个镜像默认以 root 运行。Pod 使用该镜像，设置了 `runAsNonRoot: true`，但没有设置 `runAsUser`。结果如何？"
  right:
    en: The kubelet will not start it
    zh: kubelet 拒绝运行它
  wrong:
    - en: The container starts as the user `nobody`
      zh: 容器以 `nobody` 用户启动
    - en: The API server refuses to create the Pod
      zh: API 服务器拒绝创建该 Pod
    - en: The container starts as root, with a warning event
      zh: 容器以 root 启动，并产生一条警告事件
  explanation:
    en: "`runAsNonRoot` is a check, and does not choose a user. The API server does not inspect images, so it accepts the Pod, but the kubelet finds that the user would be root and reports `CreateContainerConfigError`. Set `runAsUser`, or a numeric non-root user in the image."
    zh: "`runAsNonRoot` 只做检查，不会选择用户。API 服务器不检查镜像内容，所以会接受这个 Pod；kubelet 发现用户将是 root，于是报告 `CreateContainerConfigError`。应设置 `runAsUser`，或在镜像中用数字指定非 root 用户。"
  link: https://kubernetes.io/docs/reference/kubernetes-api/core/pod-v1/#PodSecurityContext

- id: read-only-root-filesystem
  lesson: security-contexts
  text:
    en: If an application is compromised, it should not be able to overwrite any of the files that came with its image. Which setting of the container ensures this?
    zh: 即使应用被攻破，它也不应能覆盖镜像自带的任何文件。容器的哪项设置可以保证这一点？
  right:
    en: "`readOnlyRootFilesystem: true`"
    zh: "`readOnlyRootFilesystem: true`"
  wrong:
    - en: "`allowPrivilegeEscalation: false`"
      zh: "`allowPrivilegeEscalation: false`"
    - en: "`imagePullPolicy: Always`"
      zh: "`imagePullPolicy: Always`"
    - en: "`privileged: false`"
      zh: "`privileged: false`"
  explanation:
    en: "`readOnlyRootFilesystem` mounts the container's own file system read-only; mount a volume where the program must write. `allowPrivilegeEscalation` and `privileged` limit privileges, but a process can still change files that it owns. The pull policy matters only when a container starts."
    zh: "`readOnlyRootFilesystem` 以只读方式挂载容器自身的文件系统；程序需要写入的位置可以另外挂载卷。`allowPrivilegeEscalation` 和 `privileged` 限制的是特权，进程仍能修改属于自己的文件。拉取策略只在容器启动时起作用。"
  link: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/

- id: creating-pods-exposes-secrets
  lesson: rbac
  text:
    en: A user has no permissions on Secrets. Which other permission in a namespace would still let the user obtain the values of its Secrets?
    zh: 某用户对 Secret 没有任何权限。命名空间中的哪项其他权限仍能让该用户获得其中 Secret 的值？
  right:
    en: "`create` on Pods"
    zh: 对 Pod 的 `create` 权限
  wrong:
    - en: "`list` on Pods"
      zh: 对 Pod 的 `list` 权限
    - en: "`get` on ServiceAccounts"
      zh: 对 ServiceAccount 的 `get` 权限
    - en: "`create` on ConfigMaps"
      zh: 对 ConfigMap 的 `create` 权限
  explanation:
    en: A Pod can mount any Secret of its namespace, so whoever can create Pods can run a program that reads those Secrets. Pod and ServiceAccount objects refer to Secrets only by name. A ConfigMap cannot include a Secret.
    zh: Pod 可以挂载所在命名空间中的任何 Secret，所以能创建 Pod 的人就能运行程序读取这些 Secret。Pod 和 ServiceAccount 对象只按名称引用 Secret，ConfigMap 则无法引用 Secret 的内容。
  link: https://kubernetes.io/docs/concepts/security/rbac-good-practices/#workload-creation

- id: policy-engine-checks-content
  lesson: api-request
  text:
    en: The API server should reject every Pod whose image does not come from the company's registry. Which mechanism can enforce this rule?
    zh: 凡是镜像不来自公司镜像仓库的 Pod，API 服务器都应拒绝。哪种机制能强制执行这条规则？
  right:
    en: A policy engine, such as Kyverno or OPA Gatekeeper
    zh: 策略引擎，例如 Kyverno 或 OPA Gatekeeper
  wrong:
    - en: A Role with the registry under `resourceNames`
      zh: 在 `resourceNames` 中写明该仓库的 RBAC Role
    - en: A NetworkPolicy with an egress rule for it
      zh: 带有针对该仓库的出站规则的 NetworkPolicy
    - en: An image pull Secret in every namespace
      zh: 在每个命名空间中放一个镜像拉取 Secret
  explanation:
    en: Rules about the content of an object belong to admission control, where a policy engine or a built-in ValidatingAdmissionPolicy can check them. RBAC does not look at an object's spec. Nodes pull the images, so a Pod's NetworkPolicy does not apply, and a pull Secret only supplies credentials.
    zh: 针对对象内容的规则属于准入控制，可以由策略引擎或内置的 ValidatingAdmissionPolicy 来检查。RBAC 不查看对象的规约。镜像由节点拉取，不受 Pod 的 NetworkPolicy 约束；拉取 Secret 只是提供凭据。
  link: https://kubernetes.io/docs/concepts/policy/

- id: image-signature-proves-origin
  lesson: images-and-dockerfile
  text:
    en: A team wants proof that an image was published by its own build pipeline and has not been changed since. What provides this proof?
    zh: 团队希望证明某个镜像确实由自己的构建流水线发布，且此后未被改动。什么能提供这种证明？
  right:
    en: Verifying its signature
    zh: 验证数字签名
  wrong:
    - en: Scanning the image for vulnerabilities
      zh: 扫描镜像中的漏洞
    - en: Pulling the image over HTTPS
      zh: 通过 HTTPS 拉取镜像
    - en: Using a version tag instead of `latest`
      zh: 使用版本标签而不是 `latest`
  explanation:
    en: A signature, made for example with Sigstore's cosign, ties the image's digest to the signer. A scan finds known vulnerabilities, but says nothing about origin. HTTPS protects only the download, and a tag can be moved to another image.
    zh: 签名（例如用 Sigstore 的 cosign 生成）把镜像摘要与签名者关联起来。扫描能发现已知漏洞，但无法说明来源。HTTPS 只保护下载过程，而标签可以被改为指向另一个镜像。
  link: https://kubernetes.io/docs/concepts/security/security-checklist/#images

- id: audit-log-records-who
  lesson: api-request
  text:
    en: After an incident, a security team must be able to find out which user deleted a Deployment. Which source records this?
    zh: 发生事故后，安全团队必须能查出是哪个用户删除了某个 Deployment。哪种数据会记录这一点？
  right:
    en: The audit log of the API server
    zh: API 服务器的审计日志
  wrong:
    - en: The events of the namespace
      zh: 命名空间中的事件
    - en: The log of the controller manager
      zh: 控制器管理器的日志
    - en: The rollout history of the Deployment
      zh: Deployment 的上线历史
  explanation:
    en: With an audit policy configured, the API server records who sent each request, when, and with what result. Events and controller logs describe what components did, without the user who asked for it. The rollout history holds only Pod templates, and is normally deleted with the Deployment.
    zh: 配置审计策略后，API 服务器会记录每个请求由谁、在何时发出，以及结果如何。事件和控制器日志描述的是组件做了什么，不包含发起操作的用户。上线历史保存的只是 Pod 模板，而且通常会随 Deployment 一起删除。
  link: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
