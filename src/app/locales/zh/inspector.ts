import type { messages as english } from '../en/inspector.ts';
import { messages as programs } from './acting-program.ts';

export const messages: typeof english = {
  usedBy: '使用者',
  showValues: '显示内容',
  hideValues: '隐藏内容',
  madeIt: '创建了它',
  ...programs,
  changedByWebhook: (name: string) => `保存之前，Webhook ${name} 修改了它。`,
  changedIt: '修改了它',
  deletedIt: '删除了它',
  assumedAbout: (image) => `查看对 ${image} 的假设`,
  gone: '这个对象已不存在。',
  actions: '操作',
  openInEditor: '在编辑器中打开',
  hollowNode:
    '控制平面把它当作普通节点：它会续约 Lease，也会上报 Pod 的状态。但它上面不运行任何容器，所以无法使用 ssh、logs 和 exec。',
  hollowPod:
    '这个 Pod 位于空心节点上，该节点没有对应的机器。节点会上报它的状态，但不运行任何容器，所以无法使用 logs 和 exec。',
  usage: 'CPU 和内存用量',
  cpu: 'CPU',
  memory: '内存',
  request: '请求',
  limit: '限制',
  noRequest: '未设请求',
  noLimit: '未设限制',
  usesNow: '当前用量',
  notRunning: '未运行',
  notMeasured: '在空心节点上，没有用量',
  throttled: '：已达到 CPU 限制',
  waiting: '：节点已满载',
  podsOnNode: '此节点上的 Pod',
};
