import { describe, expect, it } from 'vitest';
import { parseFault } from './parse-fault.ts';

describe('parsing faults', () => {
  it.each([
    ['power-off worker-1', { do: 'power-off', machine: 'worker-1' }],
    ['stop-unit worker-1 kubelet', { do: 'stop-unit', machine: 'worker-1', unit: 'kubelet' }],
    ['kill-pause web-0', { do: 'kill-pause', namespace: 'default', pod: 'web-0' }],
    [
      ' kill-container  web-0 nginx ',
      { do: 'kill-container', namespace: 'default', pod: 'web-0', container: 'nginx' },
    ],
  ])('parses %s', (text, fault) => expect(parseFault(text)).toEqual(fault));

  it('reports an unknown fault and a missing argument', () => {
    expect(() => parseFault('unplug worker-1')).toThrow(
      'unknown fault "unplug"; available: power-o',
    );
    expect(() => parseFault('constructor x')).toThrow('unknown fault "constructor"');
    expect(() => parseFault('stop-unit worker-1')).toThrow('write stop-unit MACHINE UNIT');
  });
});
