import type { messages as english } from '../en/unschedulable.ts';

export const messages: typeof english = {
  unboundClaim: '它的 PersistentVolumeClaim 不存在或尚未绑定',
  nodes: (count, cause) => `${count} 个节点${cause}`,
  comma: '，',
  causes: {
    cpu: '未预留的 CPU 不够',
    memory: '未预留的内存不够',
    pods: '的 Pod 已经满了',
    controlPlane: '有控制平面污点',
    notReady: '没有就绪',
    taint: '有这个 Pod 不能容忍的污点',
    cordoned: '被设为不可调度',
    labels: '不符合节点选择算符或节点亲和性',
    port: '的主机端口已被占用',
    antiAffinity: '不符合 Pod 反亲和性',
    affinity: '不符合 Pod 亲和性',
    spread: '不符合拓扑分布约束',
    volume: '没有可用的卷',
  },
};
