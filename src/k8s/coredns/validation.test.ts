import { expect, it } from 'vitest';
import { Files } from '../../host/index.ts';
import { parseCorefile } from './corefile.ts';
import { checkPlugins } from './validation.ts';

function check(plugins: string) {
  const blocks = parseCorefile(`.:53 {\n${plugins}\n}`, 'Corefile');
  return typeof blocks === 'string' ? blocks : checkPlugins(blocks, 'Corefile', new Files({}));
}

const at = (line: number) => `Corefile:${line} - Error during parsing:`;

it.each([
  ['proxy . 8.8.8.8', `${at(2)} Unknown directive 'proxy'`],
  ['kubernetes x {\nupstream\n}', `plugin/kubernetes: ${at(3)} unknown property 'upstream'`],
  ['forward . dns.google', 'plugin/forward: not an IP address or file: "dns.google"'],
  [
    'forward .',
    `plugin/forward: ${at(2)} Wrong argument count or unexpected line ending after '.'`,
  ],
  ['hosts\nhosts', 'plugin/hosts: this plugin can only be used once per Server Block'],
  ['hosts {\nfallthru\n}', `plugin/hosts: ${at(3)} unknown property 'fallthru'`],
  ['rewrite name a', 'plugin/rewrite: too few arguments for a name rule'],
  ['rewrite name regex ( b', 'plugin/rewrite: invalid regex matching pattern: ('],
  ['template IN A {\nrcode NOPE\n}', `plugin/template: ${at(3)} unknown rcode NOPE`],
  ['reload 1s', 'plugin/reload: interval value must be greater or equal to 2s'],
  ['errors\n}\n. {', 'cannot serve dns://.:53 - it is already defined'],
])('rejects %j', (plugins, message) => {
  expect(check(plugins)).toBe(message);
});

it('lists the options of simulated plugins, and does not check the others', () => {
  expect(check('forward . tls://9.9.9.9 {\nforce_tcp\n}\nacl {\nblock net 10.0.0.0/8\n}')).toEqual([
    ['forward.transport', 'tls'],
    ['forward.force_tcp', ''],
  ]);
});
