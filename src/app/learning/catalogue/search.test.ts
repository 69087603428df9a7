import { describe, expect, it } from 'vitest';
import { highlight, parseQuery } from './match.ts';
import { indexEntries, type Result, search } from './search.ts';
import { entry } from './testing.ts';

const index = indexEntries(
  [
    entry('nodes', {
      title: { en: 'When a node fails', zh: '节点故障' },
      about: { en: 'Keep a Service up with no downtime.', zh: '让应用不中断。' },
      commands: [
        { command: 'kubectl drain NODE', comment: { en: 'Evict its Pods', zh: '驱逐上面的 Pod' } },
        { command: 'kubectl get cm -o wide', comment: { en: 'List more', zh: '列出更多信息' } },
      ],
    }),
    entry('services', {
      title: { en: 'Services: one stable address', zh: 'Service：一个固定的地址' },
      about: { en: 'Open a port, and add an Ingress.', zh: '创建入口，再开放端口。' },
      topic: 'networking',
      terms: [
        { en: 'selector', zh: '选择算符' },
        { en: 'NetworkPolicy', zh: 'NetworkPolicy' },
      ],
    }),
    entry('wrong-selector', {
      kind: 'challenge',
      title: { en: 'An empty house', zh: '空房子' },
      requires: ['services'],
    }),
  ],
  { en: { topics: { networking: 'Networking' } }, zh: { topics: { networking: '网络' } } },
);

const results = (query: string, language: 'en' | 'zh' = 'en'): Result[] =>
  search(index, parseQuery(query), language);
const ids = (query: string, language?: 'zh'): string[] =>
  results(query, language).map((result) => result.entry.id);

describe('search', () => {
  it.each(['service', 'SERVICES', 'ｓｅｒｖｉｃｅ', 'svc', 'serv', 'What is a Service?'])(
    '"%s" ranks a title above a summary',
    (query) => {
      expect(ids(query)).toEqual(['services', 'nodes']);
    },
  );

  it.each([
    ['ingresses', 'services'],
    ['network policies', 'services'],
    ['netpol', 'services'],
    ['po', 'nodes'],
    ['configmaps', 'nodes'],
    ['k drain', 'nodes'],
    ['kubectl　get -o wide', 'nodes'],
    ['节点', 'nodes'],
    ['驱逐pod', 'nodes'],
    ['如何创建端口？', 'services'],
    ['网络', 'services'],
    ['selector 地址', 'services'],
    ['empty 房子', 'wrong-selector'],
  ])('"%s" finds only %s, in either interface language', (query, id) => {
    expect([ids(query), ids(query, 'zh')]).toEqual([[id], [id]]);
  });

  it.each(['drain selector', 'ain', 'wrong', 'constructor', '节端', 'узел', '(.*x'])(
    '"%s" finds nothing',
    (query) => {
      expect(ids(query)).toEqual([]);
    },
  );

  it('lists everything in order for an empty query', () => {
    expect(ids(' ')).toEqual(['nodes', 'services', 'wrong-selector']);
  });

  it('reports the command, the term or the other language that matched', () => {
    expect(results('drain', 'zh')[0]?.matches).toEqual([
      { in: 'command', language: 'zh', text: 'kubectl drain NODE', note: '驱逐上面的 Pod' },
    ]);
    expect(results('选择')[0]?.matches).toEqual([
      { in: 'term', language: 'zh', text: '选择算符', note: 'selector' },
    ]);
    expect(results('故障')[0]?.matches).toEqual([
      { in: 'title', language: 'zh', text: '节点故障' },
    ]);
    expect(results('stable')[0]?.matches).toEqual([]);
  });
});

it.each([
  ['svc addr', 'Services: one address', '[Services]: one [addr]ess'],
  ['map config', 'A ConfigMap', 'A [Config][Map]'],
  ['pod 标签', '😀…ＰＯＤ 的标签', '😀…[ＰＯＤ] 的[标签]'],
  ['', '<b>', '<b>'],
])('"%s" is highlighted in "%s"', (query, text, marked) => {
  const pieces = highlight(text, parseQuery(query));
  expect(pieces.map((one) => (one.isMatch ? `[${one.text}]` : one.text)).join('')).toBe(marked);
});
