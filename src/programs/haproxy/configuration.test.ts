import { expect, test } from 'vitest';
import { describeNotSimulated } from '../../lib/settings.ts';
import { readConfiguration } from './configuration.ts';
import { loadBalancerFiles } from './disk.ts';
import { haproxyDirectives } from './settings.ts';

/** Returns the error of a configuration, or its settings that are not simulated. */
function check(text: string): string | string[] {
  const read = readConfiguration('h.cfg', text, (host) => host);
  return typeof read === 'string'
    ? read
    : describeNotSimulated(haproxyDirectives, read.settings).map(({ setting }) => setting);
}

test("the load balancer's own configuration gives no note", () => {
  const files = loadBalancerFiles([{ name: 'a', ip: '10.0.0.1' }]);
  expect(check(files['/etc/haproxy/haproxy.cfg'] as string)).toEqual([]);
});

test.each([
  [
    'listen a\n mode http\n balance leastconn\n stats enable',
    ['mode=http', 'balance=leastconn', 'stats'],
  ],
  ['listen a\n server s 10.0.0.1:1 check weight 2 backup', ['server.weight', 'server.backup']],
  ['global\n maxconn 9\nresolvers dns\n nameserver a b', ['global.maxconn', 'section.resolvers']],
  ['listen a\n no option redispatch', ['option.redispatch=no']],
  ['global\n maxcon 9', "parsing [h.cfg:2]: unknown keyword 'maxcon' in 'global' section"],
  ['listen a\n option tcplogs', "parsing [h.cfg:2]: unknown option 'tcplogs'."],
  ['listen a\n server s 10.0.0.1:1 chek', "parsing [h.cfg:2]: 'server' : unknown keyword 'chek'."],
])('%j gives %j', (text, expected) => {
  expect(check(text)).toEqual(expected);
});
