import type { ProbeAttempt, ProbesData, ProbeTrack } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { messages } from './messages.ts';

const count = (attempts: readonly ProbeAttempt[], wanted: ProbeAttempt['result']): number =>
  attempts.filter(({ result }) => result === wanted).length;

const en = {
  title: 'Probes',
  empty: 'Add a readiness, liveness or startup probe to a container to see its attempts here.',
  types: { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' },
  every: (seconds: number) => `every ${seconds} s`,
  failures: 'failures',
  results: { success: 'passed', failure: 'failed', error: 'could not run' },
  start: 'container started',
  restarts: (restarts: number) => (restarts === 1 ? '1 restart' : `${restarts} restarts`),
  /** Returns what a probe's state means; empty if the marks say it all. */
  state({ state, type, failureThreshold }: ProbeTrack): string {
    const isReadiness = type === 'readiness';
    return {
      waiting: 'No result yet',
      blocked: 'Waits for the startup probe',
      stopped: 'The container is not running',
      passing: type === 'startup' ? 'Passed, so it does not run again' : '',
      failing: `${isReadiness ? 'Not ready' : 'Restart'} after ${failureThreshold} failures in a row`,
      failed: isReadiness
        ? 'Not ready: no traffic from Services'
        : 'The kubelet restarts the container',
    }[state];
  },
  pod: (name: string, ready: string, status: string) => `Pod ${name}: ${status}, ${ready} ready.`,
  track: (container: string, track: ProbeTrack, seconds: number): string =>
    `${en.types[track.type]} probe of ${container} (${track.check}, every ${track.periodSeconds} s): ` +
    `${count(track.attempts, 'success')} passed and ${count(track.attempts, 'failure')} failed in the last ${seconds} s. ` +
    `Failures in a row: ${track.failures}; threshold: ${track.failureThreshold}.`,
  describe,
};

const zh: typeof en = {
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
      waiting: '还没有结果',
      blocked: '等待启动探针成功',
      stopped: '容器未运行',
      passing: type === 'startup' ? '已成功，不再探测' : '',
      failing: `连续失败 ${failureThreshold} 次后${isReadiness ? '变为未就绪' : '重启'}`,
      failed: isReadiness ? '未就绪：收不到 Service 的流量' : 'kubelet 重启该容器',
    }[state];
  },
  pod: (name, ready, status) => `Pod ${name}：${status}，${ready} 就绪。`,
  track: (container, track, seconds) =>
    `${container} 的${zh.types[track.type]}（${track.check}，每 ${track.periodSeconds} 秒）：` +
    `最近 ${seconds} 秒内成功 ${count(track.attempts, 'success')} 次，失败 ${count(track.attempts, 'failure')} 次。` +
    `连续失败 ${track.failures} 次，阈值为 ${track.failureThreshold}。`,
  describe,
};

function describe({ from, pods, morePods }: ProbesData, now: number): string[] {
  const words = probesMessages.current;
  const seconds = Math.round((now - from) / 1000);
  const lines = pods.flatMap(({ name, ready, status, containers }) => [
    words.pod(name, ready, status),
    ...containers.flatMap((container) => [
      ...container.probes.flatMap((track) => [
        words.track(container.name, track, seconds),
        words.state(track),
        track.message,
      ]),
      container.restarts > 0 ? `${container.name}: ${words.restarts(container.restarts)}` : '',
    ]),
  ]);
  return [...lines, morePods > 0 ? messages.current.morePods(morePods) : ''].filter(Boolean);
}

export const probesMessages = translated(en, zh);
