import { describe, expect, it } from 'vitest';
import { answerIn, applyCommand, lineOfError } from './apply.ts';

const printed = (text: string): string => `kubectl apply -f a.yaml\n${text}\n\x1b[32m$\x1b[0m `;

describe('Apply', () => {
  it('quotes a file name that the shell would split or expand', () => {
    expect(applyCommand('shop/web.yaml')).toBe('kubectl apply -f shop/web.yaml');
    expect(applyCommand("Mei's $x.yaml")).toBe(`kubectl apply -f 'Mei'\\''s $x.yaml'`);
  });

  it.each([
    ['我的 应用.yaml', `-f '我的 应用.yaml'`],
    ['-', '-f ./-'],
    ['-x/kustomization.yaml', '-k ./-x'],
    ['a,b.yaml', `-f '"a,b.yaml"'`],
  ])('names the file %s so that kubectl reads it', (path, source) => {
    expect(applyCommand(path)).toBe(`kubectl apply ${source}`);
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

describe('the line of an error', () => {
  const pod = 'kind: Pod\nspec:\n  containers:\n  - name: a\n  - name: b\n    imag: x\n';
  const both = `${pod}---\nkind: Service\nspec:\n  ports:\n  - port: x\n`;
  it.each([
    ['error converting YAML to JSON: yaml: line 4: did not find expected key', pod, 4],
    ['error converting YAML to JSON: yaml: line 4: did not find expected key', both, undefined],
    ['strict decoding error: unknown field "spec.containers[1].imag"', both, 6],
    ['The Pod "a" is invalid: \n* spec.containers[1].image: Required value', both, 5],
    ['The Service "a" is invalid: spec.type: Unsupported value', both, 9],
    [
      'cannot unmarshal string into Go struct field ServicePort.spec.ports.port of type int32',
      both,
      11,
    ],
    ['The request is invalid: patch: Invalid value: "": unknown field "spec.ports"', both, 10],
    ['Unable to connect to the server', pod, undefined],
  ])('%s', (error, text, line) => expect(lineOfError(error, text)).toBe(line));
});
