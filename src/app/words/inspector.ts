/** The text of the inspector; loaded with it. */
import { i18n } from './index.svelte.ts';

const en = {
  usedBy: 'Used by',
  showValues: 'Show the values',
  hideValues: 'Hide the values',
  madeIt: 'created it',
  changedIt: 'changed it',
  deletedIt: 'deleted it',
  gone: 'This object no longer exists.',
  actions: 'Actions',
  stateNow: 'now',
  openInEditor: 'Open in the editor',
  hollowNode:
    'The control plane treats it like any other node: it renews its Lease and reports the status of its Pods. But no container runs on it, so ssh, logs and exec are not possible.',
  hollowPod:
    'This Pod is on a hollow node, which has no machine. The node reports its status, but no container runs, so logs and exec are not possible.',
  podsOnNode: 'Pods on this node',
};

const zh: typeof en = {
  usedBy: '使用者',
  showValues: '显示内容',
  hideValues: '隐藏内容',
  madeIt: '创建了它',
  changedIt: '修改了它',
  deletedIt: '删除了它',
  gone: '这个对象已不存在。',
  actions: '操作',
  stateNow: '当前',
  openInEditor: '在编辑器中打开',
  hollowNode:
    '控制平面把它当作普通节点：它会续约 Lease，也会上报 Pod 的状态。但它上面不运行任何容器，所以无法使用 ssh、logs 和 exec。',
  hollowPod:
    '这个 Pod 位于空心节点上，该节点没有对应的机器。节点会上报它的状态，但不运行任何容器，所以无法使用 logs 和 exec。',
  podsOnNode: '此节点上的 Pod',
};

export const inspectorMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
