import type { messages as english } from '../en/holds.ts';

export const messages: typeof english = {
  title: '已挂起的组件',
  held: '已挂起',
  step: '处理一项',
  stepOf: (component) => `处理一项：${component}`,
  release: '恢复',
  releaseOf: (component) => `恢复 ${component}`,
  releaseAll: '全部恢复',
  queueOf: (component) => `${component} 的工作队列`,
  empty: '队列为空',
  notRunning: '未运行',
  waiting: (count) => `${count} 项等待`,
  more: (count) => `另有 ${count} 项`,
  timers: '运行中的计时器',
  skipTo: (what) => `跳到计时结束：${what}`,
  waits: {
    grace: '宽限期，之后发送 SIGKILL',
    backoff: (container) => `退避，之后重试 ${container}`,
    pull: (container) => `正在拉取 ${container} 的镜像`,
  },
};
