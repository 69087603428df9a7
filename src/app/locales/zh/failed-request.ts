import type { messages as english } from '../en/failed-request.ts';

export const messages: typeof english = {
  title: (time) => `${time} 失败的请求`,
  took: (ms) => `${ms} 毫秒`,
  back: '回到现在',
  close: '关闭，并停留在这一刻',
  seeking: '正在回到那一刻…',
  path: '请求的路径',
  visitor: '访客',
  address: '地址',
  podOn: (node) => `${node} 上的 Pod`,
  failedHere: '在这里失败',
  sentenceGap: '',
  withheld: '原因需要你自己排查，所以这里不显示 Pod 对其他 Service 的调用。',
  why: '为什么？',
  upstream: (caller, called) => `\`${caller}\` 依赖 \`${called}\` 的响应。`,
  unknown: '从这一刻的集群状态看不出请求失败的原因。',
};
