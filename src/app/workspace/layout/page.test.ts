import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { midRollout, nodeLost } from '../../../scene/fixtures/sample-states.ts';
import { applyUpdate, emptyModel } from '../../../scene/model.ts';
import { nodeMonitorGracePeriodMs, type ViewUpdate, type Tick } from '../../../worker/protocol.ts';
import { actionsFor } from '../actions/actions.ts';
import { formatClock, formatSpeed } from '../../ui/format-time.ts';
import { flatten, outline } from '../cluster-view/outline.ts';
import { bucketsOf } from '../timeline/buckets.ts';
import { marksOf, timeScale } from '../timeline/scale.ts';
import { messages as meaningsInChinese } from '../../locales/zh/meanings.ts';
import { messages as en } from '../../locales/en/page.ts';
import { messages as zh } from '../../locales/zh/page.ts';
import { tintLabels } from '../console/tint.ts';
import { labelLines } from '../editor/label-lines.ts';
import { hueOf } from '../../../scene/text.ts';

const modelOf = (update: ViewUpdate) => applyUpdate(emptyModel(), update);

describe('clock', () => {
  it.each([
    [0, 0, '0:00'],
    [42_180, 1, '0:42.1'],
    [725_000, 0, '12:05'],
    [3_725_004, 3, '1:02:05.004'],
    [-5, 0, '0:00'],
  ])('%d ms: %s', (ms, digits, text) => {
    expect(formatClock(ms, digits)).toBe(text);
  });

  it.each([
    [0.25, '0.25×'],
    [1, '1×'],
    [1000, '1,000×'],
    [12_500, '12,500×'],
    [0.008, '0.008×'],
    [0, '0×'],
  ])('factor %d: %s', (factor, text) => {
    expect(formatSpeed(factor)).toBe(text);
  });
});

describe('the scale of the timeline', () => {
  const scale = timeScale([1_000, 2_000, 302_000, 303_000], { from: 0, until: 304_000 }, 1000);

  it('converts between time and position in both directions', () => {
    for (const at of [0, 500, 1_500, 200_000, 302_500, 304_000]) {
      expect(scale.toTime(scale.toX(at))).toBeCloseTo(at, 3);
    }
    expect(scale.toX(0)).toBe(0);
    expect(scale.toX(304_000)).toBe(1000);
  });

  it('compresses idle time', () => {
    const busy = scale.toX(2_000) - scale.toX(1_000);
    const silent = scale.toX(302_000) - scale.toX(2_000);
    expect(silent / busy).toBeLessThan(20);
    expect(silent).toBeGreaterThan(busy);
  });

  it('places time labels without overlap', () => {
    const places = marksOf(scale, 304_000, 1000).map(scale.toX);
    expect(places.length).toBeGreaterThan(3);
    places
      .slice(1)
      .forEach((x, index) => expect(x - (places[index] as number)).toBeGreaterThan(80));
  });

  it('merges thousands of ticks into as many marks as fit', () => {
    const ticks = Array.from({ length: 5000 }, (_, index): Tick => ({
      at: index * 60,
      kind: index === 2500 ? 'failed' : 'created',
      what: `${index}`,
    }));
    const buckets = bucketsOf(ticks, timeScale([], { from: 0, until: 300_000 }, 1000));
    expect(buckets.length).toBeLessThanOrEqual(201);
    expect(buckets.filter((bucket) => bucket.kind === 'failed')).toHaveLength(1);
  });
});

describe('actions', () => {
  const model = modelOf(midRollout());
  const pod = 'uid-nginx-deployment-66b6c48dd5-8kxqw';

  it('uses a command where Kubernetes has one, and otherwise a fault', () => {
    const actions = actionsFor(pod, model, en);
    expect(actions.find((each) => each.id === 'delete')?.command).toBe(
      'kubectl delete pod nginx-deployment-66b6c48dd5-8kxqw',
    );
    expect(actions.find((each) => each.id === 'kill-pause')?.fault).toEqual({
      do: 'kill-pause',
      namespace: 'default',
      pod: 'nginx-deployment-66b6c48dd5-8kxqw',
    });
  });

  it('offers only the applicable one of two opposite actions', () => {
    const lost = modelOf(nodeLost());
    const ids = (name: string): string[] =>
      actionsFor(`machine/${name}`, lost, en).map((each) => each.id);
    expect(ids('worker-1')).toContain('on');
    expect(ids('worker-1')).not.toContain('off');
    expect(ids('worker-2')).toContain('mend');
  });

  it('adds -n for a namespace other than default', () => {
    const system = [...model.pods.values()].find((each) => each.namespace === 'kube-system');
    const actions = actionsFor(system?.uid ?? '', model, en);
    expect(actions[0]?.command).toMatch(/ -n kube-system$/);
  });
});

describe('the cluster view as text', () => {
  it('describes every machine and every Pod in both languages', () => {
    const model = modelOf(nodeLost());
    for (const words of [en, zh]) {
      const rows = flatten(outline(model, words));
      const keys = new Set(rows.map((row) => row.key));
      for (const uid of model.pods.keys()) expect(keys).toContain(uid);
      for (const name of model.machines.keys()) expect(keys).toContain(`machine/${name}`);
      expect(rows.find((row) => row.key === 'machine/worker-1')?.text).toContain(words.poweredOff);
    }
  });
});

describe('messages', () => {
  it("lessons state the controller's node monitor grace period", () => {
    const seconds = nodeMonitorGracePeriodMs / 1000;
    for (const [language, unit] of [
      ['en', 'seconds'],
      ['zh-CN', '秒'],
    ]) {
      const lesson = readFileSync(`lessons/01-basics/10-node-failure/${language}.md`, 'utf8');
      expect(lesson.match(/\d+ (seconds|秒)/g)).toContain(`${seconds} ${unit}`);
    }
  });

  it('have the same keys in both languages', () => {
    expect(Object.keys(zh)).toEqual(Object.keys(en));
  });

  it('use full-width punctuation in Chinese, and a space beside Latin letters', () => {
    for (const [key, text] of Object.entries({ ...zh, ...meaningsInChinese })) {
      const said = typeof text === 'function' ? String(text) : text;
      const chinese = /[\u4e00-\u9fff]/;
      if (!chinese.test(said) || typeof text === 'function') continue;
      expect(said, key).not.toMatch(/[\u4e00-\u9fff][,;:?!]/);
      expect(said, key).not.toMatch(/[\u4e00-\u9fff][A-Za-z]|[A-Za-z][\u4e00-\u9fff]/);
    }
  });
});

describe('a label has the same hue everywhere', () => {
  it('in the console, for labels that Pods have', () => {
    const model = modelOf(midRollout());
    const tinted = tintLabels('app=nginx x=y', model.pods.values());
    expect(tinted).toBe(`\x1b[38;5;${16 + hueOf('app', 'nginx')}mapp=nginx\x1b[39m x=y`);
  });

  it('in the editor, where a manifest has labels', () => {
    const manifest = [
      'metadata:',
      '  name: web',
      '  labels:',
      '    app: nginx',
      'spec:',
      '  replicas: 3',
      '  selector:',
      '    matchLabels:',
      '      app: nginx',
    ].join('\n');
    const hue = hueOf('app', 'nginx');
    expect(labelLines(manifest)).toEqual([
      { line: 4, from: 5, to: 15, hue },
      { line: 9, from: 7, to: 17, hue },
    ]);
  });
});
