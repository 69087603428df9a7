import type { messages as english } from '../en/diagram-config.ts';

export const messages: typeof english = {
  title: '配置',
  empty: '创建一个 ConfigMap，这里就会对比它保存的值和容器看到的值。',
  changed: (ago) => `${ago}修改`,
  noKeys: '没有文本类型的键',
  moreKeys: (count) => `另有 ${count} 个键`,
  unused: '没有 Pod 使用它',
  seen: '容器看到的值',
  samePods: (count) => `另有 ${count} 个 Pod 与此相同`,
  via: { env: '环境变量', file: '文件', subPath: '文件（subPath）' },
  states: { current: '最新', outdated: '旧值', missing: '未设置', stopped: '未运行' },
  updates: {
    env: '环境变量只在容器启动时设置一次。',
    file: 'kubelet 会在下一次同步时更新文件。',
    subPath: 'subPath 文件在容器重启之前不会更新。',
  },
  hidden: '已隐藏',
  stored: (key, value) => `键 ${key} 的值：${value}。`,
  use: (pod, { container, via, name, key }, state) =>
    `Pod ${pod} 的容器 ${container}：${messages.via[via]} ${name}，来自键 ${key}：${state}。`,
};
