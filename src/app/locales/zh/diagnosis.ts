import type { messages as english } from '../en/diagnosis.ts';

export const messages: typeof english = {
  title: '诊断',
  titleAsHint: '提示：诊断',
  diagnose: '诊断',
  diagnoseAbout: '查找集群里的故障',
  diagnoseAsHint: '诊断（算一次提示）',
  mayBeIntended: '以下情况可能是有意为之，也可能与你的问题无关：',
  chain: '从现象到原因',
  onRealCluster: '在真实集群里这样查看：',
  details: '查看详情：',
  nothingFound: 'Kubarium 在现有的对象里没有发现故障，不过它并不能识别所有原因。',
  noBrokenLink:
    'Kubarium 目前没有在通往这个地址的路径上发现故障，不知道请求失败的原因。请再试一次。',
  openAddress: (address) => `打开 ${address}`,
  unknown: (object, message) =>
    `${object} 没有正常工作，Kubarium 不知道原因。${message && `Kubernetes 报告：${message}`}`,
  others: (count) => `还有 ${count} 个问题`,
  standIn:
    '如果镜像名没有写错，可以改用替身镜像。它能运行 shell 命令并提供一个测试页面，但不会运行真正的应用。',
  workaround: '可以运行这条命令来继续：',
  placeholder: '要继续，可以创建一个占位对象，它包含 Pod 需要的键：',
  openCard: {
    calls: '更正调用…',
    startTime: '修改启动时间…',
    memory: '设置内存用量…',
    readiness: '修改就绪条件…',
    sigterm: '修改 SIGTERM 的处理方式…',
    requestCpu: '修改 CPU 耗时…',
    skipped: '查看跳过的程序…',
  },
  hintsUsed: (count) => `你用了 ${count} 次提示。`,
};
