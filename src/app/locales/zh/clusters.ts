import type { ClustersMessages } from '../../../scene/clusters/messages.ts';

export const messages: ClustersMessages = {
  cluster: '集群',
  currentContext: (name) => (name === '' ? '当前上下文' : `当前上下文：${name}`),
  current: '当前',
  karmada: ['Karmada 控制平面：没有节点，也没有 Pod', '没有节点和 Pod', '没有节点'],
  karmadaEmpty: [
    '在这里创建 Deployment 和 PropagationPolicy，Pod 就会在成员集群中运行。',
    '没有工作负载',
  ],
  noWorkloads: '没有工作负载',
  member: (ready) => (ready === 'True' ? '就绪' : ready === 'False' ? '未就绪' : '状态未知'),
  notJoined: '未加入',
  replicas: (count) => `${count} 个副本`,
  evicting: '正在驱逐',
};
