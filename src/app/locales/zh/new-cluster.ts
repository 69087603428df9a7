import { earlierClusterFolder, waitingObjectsFile } from '../../../lib/new-cluster.ts';
import type { messages as english } from '../en/new-cluster.ts';

export const messages: typeof english = {
  rules: { resourceModel: '旧的 CPU 和内存模型' },
  staysBehind:
    '卷和容器中的数据、构建的镜像、安装的软件包、升级和故障不会带过去。Pod 和 Job 会重新启动，已删除的系统对象会恢复。',
  needsCluster: '这些机器上还没有集群，请用 kubeadm 重新搭建，或启动 minikube 及其插件。',
  createLater: `然后创建你的对象：kubectl apply -f ~/${waitingObjectsFile()}`,
  objects: (names) =>
    `无法创建或修改这些对象：${names}。它们的清单在 ~/${earlierClusterFolder} 中。`,
  setAside: (names) => `这些文件可能不适用于新集群，已放到 ~/${earlierClusterFolder} 中：${names}`,
  leftOut: (count, largest) =>
    `容量不足，没有复制 ${largest}${count === 1 ? '' : ` 等 ${count} 个文件`}。`,
  notice: (rules) =>
    `这个集群由早期版本启动，因此仍使用${rules.join('、')}。其他更新对新命令都已生效。`,
  offer: '新集群…',
  title: '在新集群中继续',
  gives: '你会得到一个新集群，其中有你的文件和对象。当前会话保留在“已保存的内容”中。',
  handBuilt: '如果集群是你用 kubeadm 或 minikube 搭建的，需要重新搭建。',
  action: '继续',
  moving: '正在复制你的文件和对象…',
  interrupted: '复制已中断，你的会话没有改变。',
  done: '你已进入新集群。之前的会话在“已保存的内容”中。',
};
