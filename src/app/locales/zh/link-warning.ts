import type { messages as english } from '../en/link-warning.ts';

export const messages: typeof english = {
  computer: (host) =>
    `指向 ${host} 的链接只能在这台电脑上打开。要发给别人，请在已部署的 Kubarium 页面上生成链接。`,
  network: (host) => `指向 ${host} 的链接只能在当前网络内打开，在家里可能无法使用。`,
  file: '本地文件',
  hosting: '如何部署页面',
};
