/** Reasons for writes: the text that the trace hashes, and the page's translations. */
import { expect, it } from 'vitest';
import { reasonText } from '../src/app/locales/reasons.ts';
import { type Reason, formatReason } from '../src/k8s/client/reason.ts';

const reasonInEnglish = (reason: Reason): string => reasonText(reason, 'en');
const reasonInChinese = (reason: Reason): string => reasonText(reason, 'zh');

it.each<[Reason, string, string, string]>([
  [
    ['no sign of life from {} for {} s', 'worker-1', 50],
    'no sign of life from worker-1 for 50 s',
    'no heartbeat from worker-1 for 50 seconds',
    'worker-1 已有 50 秒没有心跳',
  ],
  [
    ['{} wants {} replicas', 'web', 1],
    'web wants 1 replicas',
    'web wants 1 replica',
    'web 需要 1 个副本',
  ],
  [
    ['{} Pods are behind {}', 1, 'web'],
    '1 Pods are behind web',
    '1 Pod is behind web',
    'web 背后有 1 个 Pod',
  ],
])('formats and translates %j', (reason, hashed, english, chinese) => {
  expect(formatReason(reason)).toBe(hashed);
  expect(reasonInEnglish(reason)).toBe(english);
  expect(reasonInChinese(reason)).toBe(chinese);
});

it('leaves a command line unchanged, even if it contains placeholders or resembles a reason', () => {
  const command = "kubectl annotate pod web note='{} $& is old'";
  for (const format of [formatReason, reasonInEnglish, reasonInChinese]) {
    expect(format(['{}', command])).toBe(command);
  }
});

it('hashes a request without a reason as the empty text', () => {
  expect(formatReason(undefined)).toBe('');
});
