import type { ConfigData, ConfigUse } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { messages } from './messages.ts';

/** Stands for a value that is not shown. */
export const HIDDEN = '••••••';

const en = {
  title: 'Configuration',
  empty: 'Create a ConfigMap to compare its values with those that the containers see.',
  changed: (ago: string) => `changed ${ago}`,
  noKeys: 'No keys with text',
  moreKeys: (count: number) => (count === 1 ? '1 more key' : `${count} more keys`),
  unused: 'No Pod uses it',
  seen: 'what the containers see',
  samePods: (count: number) => `The same in ${messages.current.morePods(count)}`,
  via: { env: 'Variable', file: 'File', subPath: 'File (subPath)' },
  states: { current: 'current', outdated: 'old', missing: 'not set', stopped: 'not running' },
  updates: {
    env: 'A variable is set once, when the container starts.',
    file: 'The kubelet updates the file at its next sync.',
    subPath: 'A subPath file is not updated until the container restarts.',
  },
  hidden: 'a hidden value',
  stored: (key: string, value: string) => `The key ${key} has ${value}.`,
  use: (pod: string, { container, via, name, key }: ConfigUse, state: string): string =>
    `Pod ${pod}, container ${container}: ${en.via[via]} ${name}, from the key ${key}: ${state}.`,
  describe,
};

const zh: typeof en = {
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
    `Pod ${pod} 的容器 ${container}：${zh.via[via]} ${name}，来自键 ${key}：${state}。`,
  describe,
};

export const hasValue = ({ state }: ConfigUse): boolean =>
  state === 'current' || state === 'outdated';

/** Returns a sentence for each way in which a container has an old value. */
export function updateNotes({ consumers }: ConfigData): string[] {
  const old = consumers.flatMap(({ uses }) => uses).filter(({ state }) => state === 'outdated');
  return [...new Set(old.map(({ via }) => configMessages.current.updates[via]))];
}

function describe(data: ConfigData, now: number): string[] {
  const { kind, name, changedAt, entries, moreKeys, consumers, morePods } = data;
  const words = configMessages.current;
  const quoted = (value: string | undefined) => (value === undefined ? words.hidden : `"${value}"`);
  const ago = changedAt === undefined ? '' : messages.current.ago((now - changedAt) / 1000);
  return [
    `${kind} ${name}${ago && ` (${words.changed(ago)})`}`,
    ...entries.map(({ key, value }) => words.stored(key, quoted(value))),
    moreKeys > 0 ? words.moreKeys(moreKeys) : '',
    consumers.length === 0 ? words.unused : '',
    ...consumers.flatMap((pod) => [
      ...pod.uses.map((use) => {
        const state = words.states[use.state];
        return words.use(pod.name, use, hasValue(use) ? `${quoted(use.value)} (${state})` : state);
      }),
      pod.samePods > 0 ? words.samePods(pod.samePods) : '',
    ]),
    morePods > 0 ? messages.current.morePods(morePods) : '',
    ...updateNotes(data),
  ].filter(Boolean);
}

export const configMessages = translated(en, zh);
