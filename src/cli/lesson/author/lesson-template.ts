/** The template from which `lesson new` creates a lesson. */
import { latestRelease, minorOf } from '../../../lib/kubernetes/releases.ts';

const lessonFile = `format: 1
id: ID
minutes: 3
topic: workloads
difficulty: beginner
world: {name: three-nodes, seed: 1, version: ${minorOf(latestRelease)}, random: by-purpose}
# The objects to create before the first step, and the condition that says they are ready.
setup: {apply: [web.yaml], until: 'deploy["web"].status.readyReplicas == 2'}
# Placeholders for object names: {one} in a command is replaced by the name of a Pod.
names:
  one: 'pods'
steps:
  - id: one-more
    # What the picture shows. Its numbers belong to the numbered list in the explanation.
    subject: {show: replicas, of: deploy/web, fields: [], numbers: [scaled, created]}
    # A question that the learner answers before acting. Exactly one option must become true.
    predict:
      id: what-becomes-of-the-old
      done: 'deploy["web"].spec.replicas == 3'
      after: 5s
      options:
        they-stay: 'size(pods) == 3 && start.pods.all(s, s.metadata.name in po)'
        all-new: 'start.pods.all(s, !(s.metadata.name in po))'
      answer: they-stay
    # The state that the cluster must reach. It does not matter which commands the learner uses.
    goals:
      - id: three-ready
        assert: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}
      - id: old-ones-stay
        always: 'start.pods.all(s, s.metadata.name in po)'
    # Without \`when\` a hint is shown on request; with it, the hint appears automatically.
    hints:
      - {id: one-number}
      - {id: made-by-hand, when: 'pods.exists(p, size(p.metadata.ownerReferences) == 0)'}
      - {id: took-one-away, when: 'start.pods.exists(s, !(s.metadata.name in po))'}
      - {id: too-many, when: 'deploy["web"].spec.replicas > 3'}
# Tests for the lesson: solutions must pass, and rejects (typical wrong attempts) must fail.
solutions:
  with-a-command:
    one-more: ['kubectl scale deployment web --replicas=3']
  with-the-file:
    one-more: ['sed -i "s/replicas: 2/replicas: 3/" web.yaml', 'kubectl apply -f web.yaml']
rejects:
  by-hand:
    one-more: {run: ['kubectl run web --image=nginx:1.30'], fails: [three-ready], hint: made-by-hand}
  took-one-away:
    one-more: {run: ['kubectl delete pod {one}'], fails: [three-ready, old-ones-stay], hint: took-one-away}
  too-many:
    one-more: {run: ['kubectl scale deployment web --replicas=5'], fails: [three-ready], hint: too-many}
`;

const english = `# Deployments: add a replica

Change the number of Pods that a Deployment runs.

## step one-more

A **Pod** runs one copy of an application. The **Deployment** \`web\` keeps two Pods running, and you want three. This command changes the number:

\`\`\`text
kubectl scale deployment NAME --replicas=NUMBER
\`\`\`

### predict what-becomes-of-the-old

What happens to the two existing Pods?

- they-stay: They stay
- all-new: They are replaced

### goal three-ready

Three Pods are ready

### goal old-ones-stay

The old ones stay all the time

### hint one-number

Type the command with the Deployment's name and the number that you want.

### hint made-by-hand

You created a Pod that the Deployment does not manage. Change the Deployment instead.

### hint took-one-away

The existing Pods must stay. Restart this step, and do not delete any.

### hint too-many

That is more than three. Run the command again with the right number.

### done

You did not create a Pod yourself.

1. You changed a number.
2. Kubernetes created the missing Pod.

## recap

- A **Deployment** keeps the number of Pods that you ask for.

\`\`\`sh
kubectl scale deployment NAME --replicas=NUMBER   # Change the number of Pods
\`\`\`

Read more: [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
`;

const chinese = `# Deployment：增加一个副本

修改 Deployment 运行的 Pod 数量。

## step one-more

一个 **Pod** 运行应用的一个实例。名为 \`web\` 的 **Deployment** 维持着两个 Pod，而你需要三个。用这条命令修改数量：

\`\`\`text
kubectl scale deployment NAME --replicas=NUMBER
\`\`\`

### predict what-becomes-of-the-old

原来的两个 Pod 会怎么样？

- they-stay: 留下来
- all-new: 被替换

### goal three-ready

三个 Pod 都已就绪

### goal old-ones-stay

原来的两个一直都在

### hint one-number

输入这条命令，填上 Deployment 的名称和你想要的数量。

### hint made-by-hand

你创建的 Pod 不归 Deployment 管理。请改为修改 Deployment。

### hint took-one-away

原来的 Pod 必须保留。请重做这一步，不要删除 Pod。

### hint too-many

超过三个了。请换成正确的数量，再执行一次。

### done

你没有亲手创建 Pod。

1. 你修改了一个数字。
2. Kubernetes 创建了缺少的 Pod。

## recap

- **Deployment** 让 Pod 保持你指定的数量。

\`\`\`sh
kubectl scale deployment NAME --replicas=NUMBER   # 修改 Pod 的数量
\`\`\`

延伸阅读：[Deployment](https://kubernetes.io/zh-cn/docs/concepts/workloads/controllers/deployment/)
`;

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.30
`;

/** Returns the template's files by name. */
export const templateFiles = (id: string): Readonly<Record<string, string>> => ({
  'lesson.yaml': lessonFile.replace('ID', id),
  'en.md': english,
  'zh-CN.md': chinese,
  'web.yaml': manifest,
});
