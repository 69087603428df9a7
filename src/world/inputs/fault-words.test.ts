import { describe, expect, it } from 'vitest';
import { faultOf } from './fault-words.ts';

describe('faults in words', () => {
  it.each([
    ['power-off worker-1', { do: 'power-off', machine: 'worker-1' }],
    ['stop-unit worker-1 kubelet', { do: 'stop-unit', machine: 'worker-1', unit: 'kubelet' }],
    ['kill-pause web-0', { do: 'kill-pause', namespace: 'default', pod: 'web-0' }],
    [
      ' kill-container  web-0 nginx ',
      { do: 'kill-container', namespace: 'default', pod: 'web-0', container: 'nginx' },
    ],
  ])('%s', (text, fault) => expect(faultOf(text)).toEqual(fault));

  it('says what it does not know, and what is missing', () => {
    expect(() => faultOf('unplug worker-1')).toThrow(
      'there is no fault "unplug": there are power-o',
    );
    expect(() => faultOf('constructor x')).toThrow('there is no fault "constructor"');
    expect(() => faultOf('stop-unit worker-1')).toThrow('write stop-unit MACHINE UNIT');
  });
});
