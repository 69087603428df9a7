import type { messages as english } from '../en/visitor-flows.ts';

export const messages: typeof english = {
  visitorsOf: (target) => `${target} 的访客`,
  start: '发送访客流量',
  stop: '停止访客流量',
  rate: (rate) => `${rate}/s`,
  receives: (name, rate) => `${name} 每秒收到 ${rate} 个请求`,
  failedAt: (name, count) => `最近有 ${count} 个请求在 ${name} 处失败。查看最后一个`,
};
