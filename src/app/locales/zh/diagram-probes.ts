import { type messages as english, count } from '../en/diagram-probes.ts';

export const messages: typeof english = {
  title: '探针',
  empty: '给容器添加就绪、存活或启动探针，这里就会显示每一次探测。',
  types: { startup: '启动探针', readiness: '就绪探针', liveness: '存活探针' },
  every: (seconds) => `每 ${seconds} 秒`,
  failures: '连续失败',
  results: { success: '成功', failure: '失败', error: '无法执行' },
  start: '容器启动',
  restarts: (restarts) => `重启 ${restarts} 次`,
  state({ state, type, failureThreshold }) {
    const isReadiness = type === 'readiness';
    return {
      waiting: '容器本次启动后还没有结果',
      blocked: '等待启动探针成功',
      stopped: '容器未运行',
      passing: type === 'startup' ? '已成功，不再探测' : '',
      failing: `连续失败 ${failureThreshold} 次后${isReadiness ? '变为未就绪' : '重启'}`,
      failed: isReadiness ? '未就绪：收不到 Service 的流量' : 'kubelet 重启该容器',
    }[state];
  },
  pod: (name, ready, status) => `Pod ${name}：${status}，${ready} 就绪。`,
  track: (container, track, seconds) =>
    `${container} 的${messages.types[track.type]}（${track.check}，每 ${track.periodSeconds} 秒）：` +
    `最近 ${seconds} 秒内成功 ${count(track.attempts, 'success')} 次，失败 ${count(track.attempts, 'failure')} 次。` +
    `连续失败 ${track.failures} 次，阈值为 ${track.failureThreshold}。`,
};
