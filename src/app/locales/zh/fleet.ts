import type { FleetMessages } from '../../../scene/fleet/messages.ts';

export const messages: FleetMessages = {
  hollowNode: '空心节点',
  hollowNodes: (count) => `${count} 个空心节点`,
  allReady: '全部就绪',
  poweredOff: '已断电',
  nodesThatAre: {
    off: (count) => `${count} 个已断电`,
    notReady: (count) => `${count} 个 NotReady`,
    cordoned: (count) => `${count} 个不可调度`,
  },
  podsThatAre: {
    ready: (count) => `${count} 个 Pod 就绪`,
    starting: (count) => `${count} 个 Pod 启动中`,
    failing: (count) => `${count} 个 Pod 出错`,
    unknown: (count) => `${count} 个 Pod 失联`,
    terminating: (count) => `${count} 个 Pod 终止中`,
    completed: (count) => `${count} 个 Pod 已完成`,
  },
  readyPods: (count) => `${count} 就绪`,
  legend: (full) => [
    `每个方格是一个空心节点，没有对应的机器。满格为 ${full} 个 Pod。`,
    `方格是空心节点，满格为 ${full} 个 Pod。`,
    '方格是空心节点',
  ],
};
