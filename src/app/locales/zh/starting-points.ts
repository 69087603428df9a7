import type { messages as english } from '../en/starting-points.ts';

export const messages: typeof english = {
  offer: '也可以从运行中的应用开始',
  menu: '从运行中的应用开始',
  openManifest: (path) => `打开 ${path}`,
  web: {
    title: '有访客的网站',
    purpose: '试试扩容和更新',
    suggestion: '三个 Pod 共同运行一个网站。试着扩容或更新，看看请求会发往哪里。',
  },
  shop: {
    title: 'Ingress 后面的商店',
    purpose: '停掉一部分，看哪些请求失败',
    suggestion:
      'Ingress 把访客转发给 catalog 或 cart。停掉 cart，点击一个失败的请求，再重新启动 cart。',
  },
  database: {
    title: '带持久卷的数据库',
    purpose: '删除 Pod，数据仍在',
    suggestion: 'Redis 把数据保存在卷里。先存一个值，再删除 Pod，等新 Pod 运行后把值读出来。',
  },
  autoscaler: {
    title: '自动扩缩的应用',
    purpose: '增加请求，看 Pod 变多',
    suggestion: 'CPU 用量升高时，自动扩缩器会增加 Pod。试着每秒多发 20 个请求，持续两分钟。',
  },
};
