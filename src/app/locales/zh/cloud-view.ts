import type { CloudMessages } from '../../../scene/cloud/messages.ts';

export const messages: CloudMessages = {
  provider: ['由云厂商运行，不是节点', '由云厂商运行'],
  zone: (name) => `可用区 ${name}`,
  noNodes: '没有节点',
  phases: { Creating: '创建中', Draining: '腾空中', Deleting: '删除中' },
  revision: (revision) => `版本 ${revision}`,
  disk: '磁盘',
  diskStates: {
    detached: '未挂接',
    attaching: '挂接中…',
    attached: '已挂接',
    detaching: '分离中…',
    deleted: '已删除',
  },
};
