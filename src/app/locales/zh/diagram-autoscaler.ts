import type { messages as english } from '../en/diagram-autoscaler.ts';

export const messages: typeof english = {
  title: '自动扩缩',
  empty: '创建 HorizontalPodAutoscaler（例如用 kubectl autoscale），这里就会显示它如何工作。',
  metric: ({ resource, unit }) =>
    `每个 Pod 的${resource === 'cpu' ? ' CPU' : '内存'}${unit === '%' ? '（占资源请求）' : ''}`,
  unknown: '未知',
  target: '目标',
  replicas: '副本数',
  desired: (count) => `期望 ${count} 个`,
  ready: (count) => `就绪 ${count} 个`,
  min: '下限',
  max: '上限',
  limits: {
    inactive: 'HPA 无法工作。',
    stabilizing: '它要等稳定窗口过去，才会调整副本数。',
    'at-maximum': '负载需要的副本数超过了 maxReplicas。',
    'at-minimum': 'minReplicas 保留的副本多于负载所需。',
    rate: '受扩缩速率限制，它分步调整副本数。',
  },
  scales: (name, target, min, max) => `HPA ${name} 在 ${min} 到 ${max} 个副本之间调整 ${target}。`,
  history: (values) => `最近的变化：${values}。`,
};
