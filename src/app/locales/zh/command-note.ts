import type { CommandNoun } from '../../../worker/protocol.ts';
import type { messages as english } from '../en/command-note.ts';

const nouns: Readonly<Record<CommandNoun, string>> = {
  program: '命令',
  subcommand: '子命令',
  flag: '参数',
  type: '资源类型',
  kind: '类别（kind）',
  field: '字段',
  value: '可选值',
  container: '容器',
  image: '本地镜像',
  file: '文件或目录',
  host: '主机',
  context: '上下文',
  unit: ' systemd 单元',
  release: ' release',
  repository: ' chart 仓库',
};

const drainFlags = {
  '--ignore-daemonsets': '`--ignore-daemonsets` 会把 DaemonSet 的 Pod 留在节点上。',
  '--delete-emptydir-data':
    '`--delete-emptydir-data` 会驱逐使用 emptyDir 的 Pod，其中的数据将丢失。',
  '--force': '`--force` 会删除没有控制器的 Pod，它们不会被重建。',
};

const remedies = {
  apply: '`kubectl apply` 可以更新已有的对象。',
  recreate: '如果要换成别的设置，请先删除它，再执行这条命令。',
  edit: '如果要换成别的设置，可以用 `kubectl edit` 修改。',
  namespace: '如果想建在别的命名空间，请用 `-n` 指定。',
  none: '直接使用它即可。',
};

const codes = (texts: readonly string[], separator = '、'): string =>
  texts.map((text) => `\`${text}\``).join(separator);

const problems: typeof english.problems = {
  copiedPrompt: ({ prompt }) => `\`${prompt}\` 是提示符，不属于命令，不用输入。`,
  comment: () => '以 `#` 开头的行是注释，所以什么也没有执行。文档里的 `#` 是提示符，不用输入。',
  quotedLine: () => '整行两端的引号不属于命令，请去掉。',
  characters: ({ typed, meant, hasRun }) =>
    `${hasRun ? `命令已执行，但 ${codes(typed, ' ')} 被当成了值的一部分。` : `命令里有中文标点或全角字符（${codes(typed, ' ')}）。`}请用英文输入法的 ${codes(meant, ' ')} 代替。`,
  invisibleCharacter: ({ code }) =>
    `命令里有全角空格等特殊空白或不可见字符（${code}），shell 把它当成了单词的一部分。`,
  unclosedQuote: ({ quote }) => `引号 \`${quote}\` 没有闭合。`,
  unclosedDocument: ({ marker }) =>
    `要结束这段文本，请单独输入一行 \`${marker}\`，前后不能有空格。`,
  backslash: () => '`\\` 只有作为一行的最后一个字符时才表示续行。写成一行时请去掉它。',
  pastedYaml: () => '这看起来是 YAML，而控制台只接受命令。请在编辑器里把它写进文件，再应用该文件。',
  placeholder: ({ typed }) =>
    `\`${typed}\` 是占位符，请换成实际的名称或值${/^\W/.test(typed) ? '，不要带括号' : ''}。`,
  optionalPart: ({ typed }) => `文档里的 \`${typed}\` 表示可选部分，不用照着输入。`,

  wrongCase: ({ typed, meant }) => `这里区分大小写：应写 \`${meant}\`，而不是 \`${typed}\`。`,
  misspelt: ({ noun, typed, meant }) =>
    `这里没有${nouns[noun]} \`${typed}\`。是不是想写 \`${meant}\`？`,
  unknownWord: ({ noun, typed, known }) =>
    `这里没有${nouns[noun]} \`${typed}\`${known.length === 0 ? '' : `，只有 ${codes(known)}`}。`,
  missingWord: ({ word, before }) => `\`${before}\` 前面少了 \`${word}\`。`,
  extraWord: ({ typed }) => `命令里多了一个 \`${typed}\`。`,
  missingSpace: ({ meant }) => `少了一个空格，应写成 \`${meant}\`。`,
  extraSpace: ({ meant }) => `空格会把参数断开。\`${meant}\` 中间不能有空格。`,
  verbFirst: ({ verb }) => `子命令 \`${verb}\` 要写在前面。`,
  dashes: ({ typed, meant }) =>
    `${meant.startsWith('--') ? '长参数以两个短横线开头' : '单字母参数以一个短横线开头'}：应写 \`${meant}\`，而不是 \`${typed}\`。`,
  unknownFlag: ({ command, flag }) => `\`${command}\` 没有 \`${flag}\` 这个参数。`,
  emptyVariable: ({ name }) =>
    `变量 \`$${name}\` 在当前 shell 里是空的。请先给它赋值，或者直接写实际的值。`,
  missingFlag: ({ command, flag }) => `这里的 \`${command}\` 需要加上 \`${flag}\`。`,
  repeatedFlag: ({ flag, used, joined }) =>
    `写了多个 \`${flag}\` 时，只有最后一个 \`${used}\` 生效。${joined && `要同时生效，请用逗号连成一个：\`${joined}\`。`}`,
  missingValue: ({ flag }) => `\`${flag}\` 后面需要跟一个值。`,
  wholeNumber: ({ flag, typed }) =>
    `\`${flag}\` 的值必须是一个整数${typed ? `，不能是 \`${typed}\`` : ''}。`,
  usage: ({ usage }) =>
    `参数的个数不对。格式是 \`${usage}\`${/[A-Z]/.test(usage) ? '，大写部分要换成实际的值' : ''}。`,

  notInImage: ({ program }) => `这个容器里没有 \`${program}\`。容器启动时只有镜像自带的程序。`,
  runInPod: ({ program, example }) =>
    `\`${program}\` 在 Pod 里，不在笔记本电脑上。用 \`kubectl exec\` 可以在 Pod 里执行命令，例如 \`${example} …\`。`,
  runOnLaptop: ({ program, machine, isInside }) =>
    `这条命令是在${machine ? ` \`${machine}\` 上` : '容器里'}执行的，那里没有配置好的 \`${program}\`。它可以在笔记本电脑上使用${isInside ? '：输入 `exit` 退出当前 shell' : ''}。`,
  runOnNode: ({ program, example }) =>
    `你现在在笔记本电脑上，而 \`${program}\` 要在节点上执行。请先登录节点，例如 \`${example}\`。`,
  afterSsh: ({ program, machine, operator }) =>
    `\`${operator}\` 由当前的 shell 处理，所以 \`${program}\` 是在笔记本电脑上执行的。请把 \`ssh ${machine}\` 后面的内容全部放进引号。`,
  noKubeconfig: ({ machine, hasAdminConfig }) =>
    `kubectl 在 \`${machine}\` 上没有找到 kubeconfig，所以去连接 localhost:8080。${hasAdminConfig ? '请把 `/etc/kubernetes/admin.conf` 复制为 `~/.kube/config`，并把属主改为当前用户。' : '`kubeadm init` 会在控制平面上生成 kubeconfig。'}`,
  noContext: () =>
    '没有找到当前上下文，所以命令尝试连接 localhost:8080。上下文来自 `$KUBECONFIG` 指定的文件，未指定时来自 `~/.kube/config`。',
  misnamedKubeconfig: ({ path }) =>
    `kubeconfig 现在位于 \`${path}\`，而 kubectl 和 Helm 读取的 \`~/.kube/config\` 并不存在。请把文件复制为这个名称。`,
  rootKubeconfig: () =>
    '加了 `sudo` 后，命令找的是 root 的 kubeconfig，而不是你的。请去掉 `sudo`。',
  noQuorum: ({ machines }) =>
    `${codes(machines)} 上的 etcd 无法访问。etcd 要有超过半数的成员正常，API 服务器才能工作。`,
  plainHttpPort: () =>
    '地址以 `https://` 开头，但这个端口提供的是明文 HTTP。请改用服务器的 HTTPS 端口；如果没有，就用 `http://`。',
  needsRoot: () => '当前用户没有权限。在命令前加上 `sudo`，以 root 身份执行。',
  outsideRepository: () => 'git 要在仓库目录里运行，请先用 `cd` 进入该目录。',
  rootDirectory: () =>
    '当前用户无权进入这个目录，而 `sudo` 不能执行 `cd`。可以用 `sudo ls` 查看，或先用 `sudo -i` 切换为 root。',
  localRedirect: ({ path, machine }) =>
    `重定向 \`>\` 由当前的 shell 处理，所以 \`${path}\` 指的是本机的文件，而不是${machine ? ` \`${machine}\` 上` : '容器里'}的。请把命令连同 \`>\` 一起放进引号${machine ? '' : '，交给 `sh -c` 执行'}。`,
  rootRedirect: ({ path }) =>
    `当前用户不能写入 \`${path}\`，而 \`sudo\` 对 \`>\` 不起作用。请改用 \`| sudo tee ${path}\`，追加内容则用 \`tee -a\`。`,
  kubeadmHasRun: ({ machine }) =>
    `\`${machine}\` 上有之前 \`kubeadm init\` 或 \`join\` 留下的文件。如果那次成功了，就不必再执行。要从头再来，可以用 \`kubeadm reset\` 清除这台机器上的集群数据。`,
  kernelSetting: ({ machine, setting }) =>
    `kubeadm 要求 \`${machine}\` 的内核参数为 \`${setting}=1\`。用 \`sysctl -w\` 设置只在重启前有效；写进 \`/etc/sysctl.d\` 下的文件，则每次开机都会生效。`,
  noRuntime: ({ machine }) =>
    `kubeadm 需要容器运行时，但 \`${machine}\` 上的 containerd 没有运行。请检查它是否已经安装并启动。`,
  criDisabled: ({ machine }) =>
    `\`${machine}\` 上的 containerd 没有启用 Kubernetes 需要的 CRI 插件。请检查 \`/etc/containerd/config.toml\` 里的 \`disabled_plugins\`，改完后重启 containerd。`,
  joinFlag: ({ flag }) =>
    `缺少 \`${flag}\`，或者它没有通过集群的验证。在控制平面上执行 \`kubeadm token create --print-join-command\`，可以得到一条完整的新命令。`,
  dataDirectoryInUse: ({ path }) =>
    `\`${path}\` 不是空目录，所以没有恢复任何数据。请给 \`--data-dir\` 指定一个还不存在的目录。`,
  etcdCertificates: ({ flags }) =>
    `etcd 只响应带证书的客户端，而这条命令缺少 ${codes(flags)}。kubeadm 把这些文件放在 \`/etc/kubernetes/pki/etcd\`。`,
  notExecutable: ({ path }) => `要运行脚本 \`${path}\`，请在前面加上 \`bash\`。`,
  manifestAsCommand: ({ path }) =>
    `\`${path}\` 是文件，不是命令。把清单提交给集群要用 \`kubectl apply -f\`。`,
  sshToPod: ({ name }) => `\`${name}\` 是 Pod，不是主机。进入 Pod 要用 \`kubectl exec\`。`,
  fileOnNode: ({ path, machines }) =>
    `你现在在笔记本电脑上，这里没有 \`${path}\`。节点 ${codes(machines)} 上有，请先用 \`ssh\` 登录。`,
  fileInPod: ({ path, pod }) =>
    `你现在在笔记本电脑上，这里没有 \`${path}\`。它在容器里，例如 Pod \`${pod}\` 中就有。要在容器里执行命令，请用 \`kubectl exec\`。`,
  noFile: ({ path, directory }) =>
    `${directory ? `当前目录 \`${directory}\` 下` : '这台机器上'}没有 \`${path}\`。`,
  fileElsewhere: ({ path, found }) => `这里没有 \`${path}\`，不过找到了 \`${found}\`。`,

  missingType: ({ name, kinds }) =>
    `名称前面要先写资源类型${
      kinds.length === 0
        ? `，例如 \`deployment ${name}\` 或 \`pod ${name}\``
        : `：${codes(
            kinds.map((kind) => `${kind.toLowerCase()} ${name}`),
            ' 或 ',
          )}`
    }。`,
  typeWithSlash: ({ verb, meant }) =>
    `\`kubectl ${verb}\` 后面直接写 Pod 的名称，或者用斜杠连接类型和名称：\`${meant}\`。`,
  versionAsType: ({ typed }) =>
    `\`${typed}\` 是写在清单里的 \`apiVersion\`。这条命令只需要资源类型。`,
  typeList: ({ meant }) => `多个资源类型要用逗号连接：\`${meant}\`。`,
  misspeltName: ({ kind, typed, meant }) =>
    `没有名为 \`${typed}\` 的 ${kind}。是不是想写 \`${meant}\`？`,
  ownerAsPod: ({ kind, name }) =>
    `\`${name}\` 是 ${kind}，不是 Pod。它的 Pod 名称更长，以 \`${name}-\` 开头。`,
  otherKind: ({ kind, name, found }) =>
    `没有名为 \`${name}\` 的 ${kind}，但有一个同名的 ${found}。`,
  replacedPod: ({ name, kind, owner }) =>
    `${kind} \`${owner}\` 现在没有 \`${name}\` 这个 Pod。每个新 Pod 的名称都是随机生成的，请使用当前的名称。`,
  noObject: ({ kind, name, namespace }) =>
    `${namespace ? `命名空间 \`${namespace}\` 里` : ''}没有名为 \`${name}\` 的 ${kind}。`,
  otherNamespace: ({ kind, name, searched, found }) =>
    `这条命令只查找了命名空间 \`${searched}\`，而 ${name ? `${kind} \`${name}\` 在 ${codes(found)} 里` : `${codes(found)} 里有 ${kind}`}。可以用 \`-n\` 指定命名空间${name ? '' : '，或用 `-A` 查看全部'}。`,
  otherContext: ({ kind, name, searched, found }) =>
    `这条命令使用的上下文是 \`${searched}\`，而 ${kind} \`${name}\` 在上下文 \`${found}\` 的集群里。`,
  noNamespace: ({ name }) => `命名空间 \`${name}\` 不存在。请检查名称，或者先创建它。`,
  contextNamespace: ({ name }) =>
    `当前上下文设置的命名空间 \`${name}\` 不存在。可以用 \`kubectl config set-context --current --namespace=…\` 修改。`,
  nameInAllNamespaces: () => '`-A` 不能和名称一起使用。请去掉名称，或者用 `-n` 指定一个命名空间。',

  missingDash: () => 'kubectl 的参数和要在容器里执行的命令之间要用 `--` 隔开，两边都留空格。',
  quotedCommand: ({ typed }) =>
    `加了引号后，\`${typed}\` 整体被当成了程序名。请去掉引号，或者交给 \`sh -c\` 执行。`,
  kustomizationAsManifest: ({ path }) =>
    `\`${path}\` 是 Kustomize 的配置文件，不是清单。请把 \`-f\` 换成 \`-k\`，后面写它所在的目录。`,
  createPod: () => '没有 `kubectl create pod` 这条命令。创建 Pod 要用 `kubectl run`。',
  runReplicas: () =>
    '`kubectl run` 只创建一个 Pod，没有 `--replicas` 参数。需要多个副本时请用 `kubectl create deployment`。',
  wrongKindForVerb: ({ verb, kind }) =>
    `\`kubectl ${verb}\` 用于 Deployment 等工作负载，不能用于 ${kind}。`,
  keyValue: ({ form }) => `这条命令需要 \`${form}\` 形式的参数：用等号连接，中间没有空格。`,
  format: ({ form }) => `格式应为 \`${form}\`，大写部分要换成实际的值。`,
  flagAfterDash: ({ flag }) =>
    `\`--\` 后面的内容都会传给容器，所以 kubectl 没有理会 \`${flag}\`。请把它写在 \`--\` 前面。如果对象已经创建，要先删除它。`,
  unquotedValue: ({ value }) =>
    `shell 会在空格处拆开 \`${value}\`，并把 \`*\` 换成文件名。请给它加上引号。`,
  taintForm: () => '添加污点要写成 `KEY=VALUE:EFFECT`；删除污点，要在键的后面紧跟一个 `-`。',
  unquotedJson: () => 'shell 会去掉 JSON 所需的双引号。请用单引号把整段 JSON 括起来。',
  removeKey: ({ key }) => `要删除 \`${key}\`，短横线应写在后面：\`${key}-\`。`,
  typeAsName: ({ name, meant }) =>
    `\`kubectl run\` 后面不写资源类型。刚才创建的 Pod 名叫 \`${name}\`，\`${meant}\` 被当成参数传给了容器。`,
  forwardedPort: ({ name, ports }) =>
    `\`本地端口:远程端口\` 中的第二个数必须是 Service 的端口。\`${name}\` 的端口是 ${codes(ports)}。`,
  alreadyExists: ({ kind, name, namespace, remedy }) =>
    `${namespace ? `命名空间 \`${namespace}\` 里` : ''}已经有 ${kind} \`${name}\` 了，这条命令没有改动它。${remedies[remedy]}`,
  overwrite: ({ key }) => `\`${key}\` 已经有值了。要覆盖它，请加上 \`--overwrite\`。`,
  drain: ({ flags }) =>
    `有些 Pod 需要额外的参数，所以节点没有腾空。${flags.map((flag) => drainFlags[flag]).join('')}`,
  notStarted: ({ name }) => `Pod \`${name}\` 里有容器没在运行。从 Pod 的事件可以看出它在等什么。`,
  noMetrics: () => '`kubectl top` 依赖 metrics-server 插件，这个集群还没有安装它。',
  immutableField: ({ kind, field }) =>
    `${kind} 创建之后，不能这样修改 \`${field}\`。请保留原值，或者删除这个 ${kind} 后重新创建。`,
  immutablePod: () =>
    'Pod 创建之后，`spec` 里的大多数字段都不能修改。请删除 Pod 后重新创建，或者修改其属主的模板。',
  selectorMismatch: () =>
    '`spec.selector.matchLabels` 里的每个标签，都必须以相同的值出现在 `spec.template.metadata.labels` 里。',
  invalidName: ({ name }) =>
    `\`${name}\` 不是合法的名称。请只用小写字母、数字和 \`-\`，以字母开头，以字母或数字结尾。`,
  notBase64: () =>
    '有一个字段（例如 `data` 或 `request`）必须用 base64 编码，但里面是明文或占位符。',
  invalidLabel: () =>
    '标签的值只能包含英文字母、数字、`-`、`_` 和 `.`，并且必须以字母或数字开头和结尾。',
  outOfRange: ({ field, value, min, max }) =>
    `\`${field}\` 必须在 ${min} 到 ${max} 之间，现在是 ${value}。`,
  invalidField: ({ kind, name, field }) =>
    `API 服务器拒绝了 ${kind} \`${name}\`，这次改动没有保存。报错指向字段 \`${field}\`，原因写在字段名后面。`,
  requiredField: ({ field }) => `必填字段 \`${field}\` 没有写，或者是空的。`,
  unknownField: ({ field }) => `没有 \`${field}\` 这个字段。请检查拼写和缩进。`,
  undefinedVolume: ({ name }) =>
    `容器要挂载卷 \`${name}\`，但 Pod 的 \`volumes\` 里没有正确定义这个卷。`,
  requestAboveLimit: ({ resource }) => `容器的 \`${resource}\` 请求不能高于它的限制。`,
  wrongApiVersion: ({ kind, typed, meant }) =>
    `${kind} 要写 \`apiVersion: ${meant}\`，而不是 \`${typed}\`。`,
  unknownKind: ({ kind }) =>
    `集群在这个 API 组里找不到 \`${kind}\`。可能是上下文指向了别的集群，也可能是还没有安装它的 CustomResourceDefinition。`,
  quotaExceeded: ({ quota, resource, wanted, used, hard }) =>
    `ResourceQuota \`${quota}\` 给整个命名空间的配额是 \`${resource}: ${hard}\`，已用 \`${used}\`。这次还需要 \`${wanted}\`，所以被 API 服务器拒绝了。`,
  quotaNeedsResources: ({ quota, resources }) =>
    `ResourceQuota \`${quota}\` 要统计 ${codes(resources)}，所以每个容器都得有相应的值：写在 \`resources\` 里，或由 LimitRange 提供默认值。`,
  outsideLimitRange: ({ isMaximum, resource, kind, bound, found }) =>
    `这个命名空间的 LimitRange 规定，每个 ${kind} 的 \`${resource}\` ${isMaximum ? '最多' : '至少'}是 \`${bound}\`，而这里是 \`${found}\`。`,
  webhookCallFails: ({ webhook, service }) =>
    `API 服务器调用准入 Webhook \`${webhook}\` 失败，所以拒绝了请求。报错的末尾说明了失败的原因。这个 Webhook 由 Service \`${service}\` 的 Pod 提供。`,
  podSecurity: ({ namespace, level }) =>
    `命名空间 \`${namespace}\` 强制执行 Pod 安全级别 \`${level}\`，这个 Pod 不符合要求。报错里的每对括号都指出了一处要改的设置。`,
  namespaceConflict: ({ inFile, inFlag }) =>
    `清单里的命名空间是 \`${inFile}\`，命令里却是 \`${inFlag}\`。请修改其中一处。`,

  buildContext: () => '构建命令的最后要写 Dockerfile 所在的目录。`.` 表示当前目录。',
  noDockerfile: ({ directory }) =>
    `\`${directory}\` 下没有名为 \`Dockerfile\` 的文件。请指定它所在的目录。`,
  imageCase: () => '镜像名称必须是小写。',
  notLoggedIn: ({ registry }) => `你还没有登录镜像仓库 \`${registry}\`。请先登录，再推送。`,
  pushWithoutAccount: ({ image }) =>
    `\`${image}\` 没有写仓库地址或账号，所以指的是 Docker Hub 的官方镜像。请先用 \`tag\` 给镜像起一个完整的名称，再推送这个名称。`,
  flagAfterImage: ({ flag }) => `镜像名称后面的内容都会传给容器。请把 \`${flag}\` 写在镜像前面。`,
  containerExists: ({ name }) =>
    `已经有名为 \`${name}\` 的容器，已停止的容器也会占用名称。请删除它，或者换一个名称。`,
  containerRuns: ({ program }) => `不能删除正在运行的容器。请先用 \`${program} stop\` 停止它。`,
  portInUse: ({ port }) =>
    `端口 ${port} 已被另一个容器占用。请停止那个容器，或者修改 \`-p\` 中冒号前面的端口。`,
  releaseExists: ({ name }) => `release \`${name}\` 已经存在。修改它要用 \`helm upgrade\`。`,
  chartReference: ({ typed }) =>
    `Helm 把 \`${typed}\` 当成了 Chart。Chart 要写成 \`仓库名/Chart名\` 或它的目录路径；release 的名称写在它前面。`,
  noChart: ({ name, repository, version }) =>
    `仓库 \`${repository}\` 的索引里没有 Chart \`${name}\`${version && ` 的 \`${version}\` 版本。\`--version\` 指的是 Chart 的版本，不是应用的版本`}。`,
  noRevision: ({ name, revision }) =>
    `release \`${name}\` 没有${revision === '0' ? '更早的修订版本' : `修订版本 ${revision}`}。`,
  notInRelease: ({ kind, name }) =>
    `这个 Chart 要创建 ${kind} \`${name}\`，但 Helm 发现了一个不属于这个 release 的同名对象。多数 Chart 按 release 的名称给对象命名，可以换个名称试试。`,
  misspeltValue: ({ typed, meant }) =>
    `这个 Chart 的默认值里没有 \`${typed}\`，而 Helm 不会对未知的键报错。你是想写 \`${meant}\` 吗？`,
  droppedValues: ({ keys }) =>
    `这次升级把 ${codes(keys)} 恢复成了 Chart 的默认值。使用 \`--set\` 时，要加上 \`--reset-then-reuse-values\` 等参数，Helm 才会保留上一个修订版本的值。`,
  noRepository: ({ name }) =>
    `Helm 里还没有${name ? ` \`${name}\` 这个` : '任何'}仓库。请先用 \`helm repo add\` 添加。`,
};

export const messages: typeof english = {
  problems,
  atLine: (line, path) => `${path ? `\`${path}\` ` : '清单'}第 ${line} 行：`,
  putAtPrompt: '把这条命令填到提示符后面，按回车才会执行。',
  unfinished: 'shell 正在 `>` 处等待后续输入，按 Ctrl+C 可以取消。',
  withheld: 'Kubarium 可以解释这个结果。',
  close: '关闭说明',
};
