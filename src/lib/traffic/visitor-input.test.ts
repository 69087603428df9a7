import { expect, it } from 'vitest';
import { visitorsProblem } from './visitor-input.ts';

it('adds decimal rates without a rounding error', () => {
  const to = { kind: 'Service', namespace: 'default', name: 'web' } as const;
  const others = [0.2, 0.4].map((rate, i) => ({
    id: `other-${i}`,
    to,
    rate,
    url: '',
    machine: '',
  }));
  expect(visitorsProblem({ type: 'visitors', to, rate: 99.4 }, others)).toBeUndefined();
  expect(visitorsProblem({ type: 'visitors', to, rate: 99.5 }, others)).toMatch(/make 100\.1$/);
});
