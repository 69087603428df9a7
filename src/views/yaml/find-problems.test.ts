import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findYamlProblems } from './find-problems.ts';
import { applyEdits } from './lines.ts';

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
    - name: web
      image: nginx:1.27
      imagePullPolicy: Always
      command: ["sh","-c"]
      args:
        - sleep
        - infinity
      ports:
        - containerPort: 80
      env:
        - name: DEBUG
          value: "yes"
      resources:
        limits:
          memory: 64Mi
`;
const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n';

const fixed = (text: string): string =>
  applyEdits(text.split('\n'), findYamlProblems(text)[0]?.fix ?? []).join('\n');

describe('findYamlProblems', () => {
  it('does not hide a missing selector by making the rest a status', () => {
    const text =
      'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: a\nspec:\n  replicas: 1\n';
    expect(findYamlProblems(text)[0]?.cause).toMatchObject({ key: 'missingField' });
  });

  it.each([
    ['name: web', 'name：web', 4, 'character'],
    ['name: web', 'ｎａｍｅ: ｗｅｂ', 4, 'character'],
    ['nginx:1.27', 'nginx：1。27', 10, 'character'],
    ['- name: web', '－ name: web', 9, 'character'],
    ['["sh","-c"]', '［“sh”，“-c”］', 12, 'character'],
    ['"yes"', '“yes”', 20, 'character'],
    ['80', '８０', 17, 'character'],
    ['  name', '\u3000name', 4, 'unusualSpace'],
    ['app: web', 'app:\u00a0web', 6, 'unusualSpace'],
    ['    app', '\tapp', 6, 'tab'],
    ['apiVersion', '```yaml\napiVersion', 1, 'codeFence'],
    ['apiVersion', '$ cat pod.yaml\napiVersion', 1, 'shellLine'],
    ['kind', '> kind', 2, 'prompt'],
    ['app: web', 'app:web', 6, 'spaceAfterColon'],
    ['- name: web', '-name: web', 9, 'spaceAfterDash'],
    ['spec:', 'spec', 7, 'missingColon'],
    ['app: web', 'app=web', 6, 'notColon'],
    ['apiVersion', ' apiVersion', 1, 'indentation'],
    ['      image:', '    image:', 10, 'indentation'],
    ['      image:', '  image:', 10, 'indentation'],
    ['    app', '  app', 6, 'indentation'],
    ['- infinity', '  - infinity', 15, 'indentation'],
    ['metadata:\n', '', 3, 'missingParent'],
    ['  containers:\n', '', 8, 'missingParent'],
    ['      ports:\n', '', 16, 'missingParent'],
    ['- name: web', '  name: web', 9, 'missingDash'],
    ['  value', '- value', 20, 'dashInItem'],
    ['app:', '- app:', 6, 'dashInMap'],
    ['image:', 'imgae:', 10, 'misspelt'],
    ['containerPort', 'containerport', 17, 'wrongCase'],
    ['apiVersion', 'apiversion', 1, 'wrongCase'],
    ['Pod', 'pod', 2, 'wrongCase'],
    ['Always', 'Allways', 11, 'misspelt'],
    ['v1', 'apps/v1', 1, 'apiVersion'],
    ['"yes"', 'yes', 20, 'unquoted'],
    ['80', '"80"', 17, 'quoted'],
  ])('fixes %j written as %j', (right, wrong, line, key) => {
    const text = pod.replace(right, wrong);
    expect(findYamlProblems(text)).toMatchObject([{ line, cause: { key } }]);
    expect(fixed(text).replace('      app', '    app')).toBe(pod);
  });

  it.each([
    ['"yes"', '"yes', 20, { key: 'unclosed', wanted: '"' }],
    ['"-c"]', '"-c"', 12, { key: 'unclosed', wanted: ']' }],
    ['nginx:1.27', 'nginx: 1.27', 10, { key: 'secondColon' }],
    ['metadata:', 'metadata: web', 3, { key: 'valueAndFields' }],
    ['spec:', 'spec:\n  image: a', 8, { key: 'misplaced', path: 'spec.containers.image' }],
    [
      '      ports:',
      '      nodeName: a\n      ports:',
      16,
      { key: 'misplaced', beside: 'containers' },
    ],
    ['spec:', 'spec:\n  replicas: 2', 8, { key: 'unknownField', path: 'pod.spec' }],
    ['app: web', 'app: web\n    app: b', 7, { key: 'duplicate', firstLine: 6 }],
    ['      image: nginx:1.27\n', '', 9, { key: 'missingField', field: 'image' }],
    ['kind: Pod\n', '', 1, { key: 'missingField', field: 'kind' }],
    ['Pod', 'Website', 2, { key: 'unknownKind' }],
    ['Always', 'yes', 11, { key: 'unknownValue', found: 'yes' }],
    ['containerPort: 80', '80', 17, { key: 'wrongType', example: 'containerPort: 80' }],
    ['app: web', 'matchLabels:\n      app: web', 6, { key: 'extraLevel' }],
    ['limits:\n          ', '', 22, { key: 'resourceLevel' }],
    ['name: DEBUG\n          value: ', 'DEBUG=', 19, { key: 'envItem' }],
    ['"yes"', '|\n          a=1\n          b=2', 21, { key: 'blockText', wanted: 12 }],
    ['"sh",', '"sh" ', 12, { key: 'unreadable' }],
    ['64Mi', '64MB', 23, { key: 'quantity' }],
    ['Pod', 'P\0o\0d', 2, { key: 'controlCharacters' }],
  ])('explains %j written as %j, and offers no fix', (right, wrong, line, cause) => {
    const problems = findYamlProblems(pod.replace(right, wrong));
    expect(problems).toMatchObject([{ line, cause }]);
    expect(problems[0]?.fix).toBeUndefined();
  });

  it.each(['', '--\n', '----\n', '———\n'])('fixes the separator %j', (separator) => {
    expect(fixed(pod + separator + pod)).toBe(`${pod}---\n${pod}`);
  });

  it("suggests `number` for the port of an Ingress's backend", () => {
    const text =
      'apiVersion: networking.k8s.io/v1\nkind: Ingress\nspec: {defaultBackend: {service: {name: a, port: 80}}}';
    expect(findYamlProblems(text)).toMatchObject([{ cause: { example: 'number: 80' } }]);
  });

  it('counts lines across documents, with a BOM and CRLF', () => {
    const text = `\ufeff${pod}---\n${pod.replace('Pod', 'pod')}`.replaceAll('\n', '\r\n');
    expect(findYamlProblems(text)).toMatchObject([
      { line: 26, fix: [{ line: 26, text: 'kind: Pod' }] },
    ]);
  });

  it('fixes every full-width colon at once, and keeps Chinese text', () => {
    const text = `${configMap}  a: 你好，世界：“早” # 注释：一\n  b: |\n    name：x\n    \u3000－ y\n`;
    expect(fixed(text.replaceAll(/: ?/g, '：'))).toBe(text);
  });

  it.each([
    pod,
    '',
    `${configMap}  a: “你好”\n  b: it’s 1–2\n  c: "，"\n  d: 【通知】\n  e:\n    Note：注意\n`,
    `${configMap}  Makefile: |\n    all:\n    \tcc a=b\n    $ ls\n`,
    'apiVersion: serving.knative.dev/v1\nkind: Service\nspec: {template: {}}',
    'apiVersion: v1\nkind: Config\nclusters: []',
    'apiVersion: v2\nname: chart\nversion: 1.0.0',
    'kind: Deployment\nreplicaCount: 2\nnotes:\n  - Tip：先保存\n  - A=b',
    pod.replace('name: web', 'name: {{ include "name" . }}'),
  ])('finds nothing in %j', (text) => {
    expect(findYamlProblems(text)).toEqual([]);
  });

  it('names a gap that is not filled', () => {
    expect(findYamlProblems('apiVersion: apps/v1\nkind: ___\nmetadata: {name: a}')).toEqual([
      { line: 2, cause: { key: 'placeholder' } },
    ]);
  });

  it("finds only the mistakes that the lessons' files have on purpose", () => {
    const wrong = readdirSync('lessons', { recursive: true, encoding: 'utf8' })
      .map((name) => name.replaceAll('\\', '/'))
      .filter((name) => name.endsWith('.yaml'))
      .filter(
        (name) =>
          findYamlProblems(readFileSync(`lessons/${name}`, 'utf8'), name.includes('kustomize'))
            .length > 0,
      );
    expect(wrong.toSorted()).toEqual([
      '01-basics/02-manifests/blog.yaml',
      '01-basics/02-manifests/shop.yaml',
      '01-basics/02-manifests/solutions/shop-indented.yaml',
      '01-basics/03-labels-and-ports/blog-service.yaml',
      '03-everyday-kubectl/06-edit-yaml-with-vim/api.yaml',
      '03-everyday-kubectl/06-edit-yaml-with-vim/shop.yaml',
      '07-security-and-extensions/05-api-versions/report.yaml',
      '07-security-and-extensions/05-api-versions/shop.yaml',
    ]);
  });
});

it.each([
  ['hostnameOverride: a', 'v1.34.3', [{ line: 8, cause: { key: 'tooNew', added: '1.35' } }]],
  ['hostnameOverride: a', 'v1.35.0', []],
  ['schedulingGroup: {}', 'v1.37.0', [{ cause: { key: 'featureGate', gate: 'GenericWorkload' } }]],
  ['workloadRef: {name: a, podGroup: a}', 'v1.36.0', [{ cause: { key: 'removedField' } }]],
])('checks %s against the release %s', (field, release, problems) => {
  const text = pod.replace('spec:\n', `spec:\n  ${field}\n`);
  expect(findYamlProblems(text, false, release)).toMatchObject(problems);
});
