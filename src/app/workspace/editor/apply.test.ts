import { describe, expect, it } from 'vitest';
import { answerIn, applyCommand } from './apply.ts';

const printed = (text: string): string => `kubectl apply -f a.yaml\n${text}\n\x1b[32m$\x1b[0m `;

describe('Apply', () => {
  it('quotes a file name that the shell would split or expand', () => {
    expect(applyCommand('shop/web.yaml')).toBe('kubectl apply -f shop/web.yaml');
    expect(applyCommand("Mei's $x.yaml")).toBe(`kubectl apply -f 'Mei'\\''s $x.yaml'`);
  });

  it('sends a file in the folder of a cluster to that cluster', () => {
    const clusters = ['member1', 'member2'];
    expect(applyCommand('member2/web.yaml', clusters)).toBe(
      'kubectl apply -f member2/web.yaml --context member2',
    );
    expect(applyCommand('member2.yaml', clusters)).toBe('kubectl apply -f member2.yaml');
  });

  it('applies the folder of a kustomization', () => {
    expect(applyCommand('shop/base/kustomization.yaml')).toBe('kubectl apply -k shop/base');
    expect(applyCommand('kustomization.yml')).toBe('kubectl apply -k .');
    expect(applyCommand('my-kustomization.yaml')).toBe('kubectl apply -f my-kustomization.yaml');
  });

  it('shows the answer without the command and the prompt', () => {
    const text = 'deployment.apps/web created';
    expect(answerIn(printed(text))).toEqual({ text, isError: false });
  });

  it.each([
    'error: no objects passed to apply',
    'deployment.apps/web created\nThe Service "web" is invalid: spec.ports: Required value',
    '^C',
  ])('treats this output as an error: %s', (text) => {
    expect(answerIn(printed(text)).isError).toBe(true);
  });
});
