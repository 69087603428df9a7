import type { requestOutcomes as english } from '../en/request-goal.ts';

export const requestOutcomes: typeof english = {
  none: '无法建立连接',
  missing: '该对象不存在',
  'no-address': '没有正在运行的 Pod 可以接收请求',
  'no-controller': '没有正在运行的 Ingress 控制器负责这个 Ingress 的类',
  'no-sender': '发送方没有运行',
  unresolved: '无法解析主机名',
  refused: '连接被拒绝',
  timeout: '连接超时',
  'not-http': '已建立连接，但没有收到 HTTP 响应',
};
