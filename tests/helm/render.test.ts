/**
 * `helm template`, `lint`, `show`, `create` and `package` print the same as the real Helm 4.2.0. Each
 * recorded command runs in bash, in a fresh copy of `charts/`.
 *
 * `REAL_HELM=/path/to/helm` records `language.txt` and `charts.txt` again.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { executable } from '../../src/host/index.ts';
import { standaloneMachine } from '../../src/host/testing.ts';
import { decodeCertificate } from '../../src/lib/x509/certificate.ts';
import { keyPairProblem } from '../../src/lib/x509/keys.ts';
import { helm } from '../../src/programs/helm/helm.ts';
import { commands } from '../../src/shell/commands/index.ts';
import { shell } from '../../src/shell/shell.ts';
import { Collector } from '../../src/shell/streams/streams.ts';

const home = '/home/learner';
const charts = path.join(import.meta.dirname, 'charts');
const programs = new Map([shell('bash'), helm, ...commands].map((one) => [one.name, one]));

/** `t TEMPLATE [FLAG…]` renders one template with the values of the chart `values`. */
const prelude = String.raw`t() {
  printf '%s' "$1" >values/expression; shift
  echo '# {{ tpl (.Files.Get "expression") . | replace "\n" "\n# " }}' >values/templates/show.yaml
  helm template values "$@" | tail -n +3
}
e() { printf '%s' "$1" >values/templates/show.yaml; helm template values 2>&1 | grep -v '^\(Use --debug\|$\)'; }
`;

const disk = Object.fromEntries([
  ...[...programs.keys()].map((name) => [`/usr/bin/${name}`, executable(name)]),
  ...readdirSync(charts, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .map((file) => [
      `${home}/${path.relative(charts, file).replaceAll(path.sep, '/')}`,
      readFileSync(file, 'utf8'),
    ]),
]);

const transcriptOf = (stdout: string, stderr: string, code: number | null): string =>
  `${stdout.replace(/[^\n]$/, '$&\n')}${stderr && `[stderr]\n${stderr}`}[exit ${code}]\n`;

function ours(line: string, seed = 1): string {
  const { shard, machine } = standaloneMachine(disk, seed);
  machine.programs = programs;
  const [stdout, stderr] = [new Collector(), new Collector()];
  const env = { PATH: '/usr/bin', HOME: home };
  const args = ['bash', '-c', prelude + line];
  const { exit } = machine.spawn({ program: shell('bash'), args, cwd: home, env, stdout, stderr });
  shard.runUntil(60_000);
  return transcriptOf(stdout.text, stderr.text, exit.take());
}

function real(binary: string, line: string): string {
  const cwd = mkdtempSync(path.join(tmpdir(), 'helm-'));
  cpSync(charts, cwd, { recursive: true });
  const env = { PATH: `${path.dirname(binary)}:/usr/bin:/bin`, HOME: cwd, TZ: 'UTC' };
  const { stdout, stderr, status } = spawnSync('bash', ['-c', prelude + line], {
    cwd,
    env,
    encoding: 'utf8',
    input: '',
  });
  rmSync(cwd, { recursive: true });
  return transcriptOf(stdout, stderr, status).replaceAll(cwd, home);
}

function readCases(name: string): { line: string; printed: string }[] {
  const file = path.join(import.meta.dirname, name);
  const binary = /^(language|charts)/.test(name) ? process.env['REAL_HELM'] : undefined;
  const cases = readFileSync(file, 'utf8')
    .split(/^\$ /m)
    .slice(1)
    .map((block) => {
      const [line = '', printed = ''] = block.split(/\n(.*)/s);
      return { line, printed: binary ? real(binary, line) : printed.replace(/\n+$/, '\n') };
    });
  if (binary)
    writeFileSync(file, cases.map(({ line, printed }) => `$ ${line}\n${printed}`).join('\n'));
  return cases;
}

/** For each known difference: the commands, the reason, and an edit that removes it on both sides. */
const knownDifferences: readonly (readonly [RegExp, string, (text: string) => string])[] = [
  [/^helm version/, "the recording is of conda-forge's build", (text) => text.replace(/\+.*/, '')],
  [
    /image\.tga=x/,
    "Helm lists a schema's complaints in a random order",
    (text) => text.split('\n').sort().join('\n'),
  ],
  [
    /endless-include/,
    'the recursion ends after 40 levels, not 1,000',
    (text) => text.replace(/(template: m).*(r calling include: rendering)/, '$1 $2'),
  ],
  [
    /--debug$/,
    "Helm's debug log is not simulated",
    (text) => text.replace(/^level=DEBUG.*\n/gm, ''),
  ],
];

describe.each(['template.txt', 'functions.txt', 'mistakes.txt', 'language.txt', 'charts.txt'])(
  '%s',
  (name) => {
    test.each(readCases(name))('$line prints the same as the real Helm', ({ line, printed }) => {
      const [, , edit = (text: string) => text] =
        knownDifferences.find(([pattern]) => pattern.test(line)) ?? [];
      expect(edit(ours(line))).toBe(edit(printed));
    });
  },
);

describe('what depends on the simulation', () => {
  test('random values follow the seed, and differ between two runs of one world', () => {
    const line = `t '{{ randAlphaNum 12 }}'; t '{{ randAlphaNum 12 }}'`;
    const [first, second] = ours(line).split('\n');
    expect(first).toMatch(/^# [A-Za-z\d]{12}$/);
    expect(second).not.toBe(first);
    expect(ours(line)).toBe(ours(line));
    expect(ours(line, 2)).not.toBe(ours(line));
  });

  test('now is the simulated time', () =>
    expect(ours(`sleep 42; t '{{ now | date "2006-01-02 15:04:05" }}'`)).toMatch(
      /^# 2026-01-01 00:00:42\n/,
    ));

  test('genSignedCert makes a key pair that its CA has signed', () => {
    const printed = ours(
      `t '{{ $ca := genCA "my-ca" 1 }}{{ $c := genSignedCert "web" (list "10.0.0.1") (list "web.svc") 1 $ca }}{{ list $ca.Cert $c.Cert $c.Key (genCA "my-ca" 1).Cert | toJson }}'`,
    );
    const [ca = '', text = '', key = '', other = ''] = JSON.parse(
      printed.slice(2, printed.indexOf('\n')),
    ) as string[];
    const certificate = decodeCertificate(text);
    expect(certificate).toMatchObject({
      commonName: 'web',
      issuer: 'my-ca',
      names: ['web.svc', '10.0.0.1'],
    });
    expect(certificate?.issuerKey).toBe(decodeCertificate(ca)?.key);
    expect(certificate?.issuerKey).not.toBe(decodeCertificate(other)?.key);
    expect(keyPairProblem(text, key)).toBeUndefined();
  });

  test('the chart of helm create passes lint with every object enabled', () => {
    const flags = '--set ingress.enabled=true,httpRoute.enabled=true,autoscaling.enabled=true';
    expect(
      ours(
        `helm create web; helm lint --strict --quiet web ${flags}; helm template web ${flags} | grep ^kind | xargs`,
      ),
    ).toBe(
      'Creating web\nkind: ServiceAccount kind: Service kind: Deployment kind: HorizontalPodAutoscaler kind: Ingress kind: HTTPRoute kind: Pod\n[exit 0]\n',
    );
  });

  test.each([
    ['{{ now.Location }}', 'the method Location is not simulated in Kubarium'],
    ['{{ 2i }}', 'complex numbers are not simulated in Kubarium'],
    ['{{ printf "%x" 1.5 }}', '%x of a float64 is not simulated in Kubarium'],
    ['{{ sha512sum "a" }}', 'the function sha512sum is not simulated in Kubarium'],
    [
      '{{ range 9999 }}{{ $_ := repeat 9999999 "a" }}{{ end }}',
      "3,000,000 steps in a chart's templates",
    ],
    [
      '{{ define "a" }}{{ template "a" }}{{ end }}{{ template "a" }}',
      "300 levels of nesting in a chart's templates",
    ],
    [
      '{{ $_ := set . "t" "{{ tpl .t . }}" }}{{ tpl .t . }}',
      "300 levels of nesting in a chart's templates",
    ],
    ['{{ $d := dict }}{{ $_ := set $d "a" $d }}{{ toYaml $d }}', '500 levels of nesting'],
    [
      '{{ $l := list }}{{ range until 60 }}{{ $l = list $l $l }}{{ end }}{{ deepCopy $l }}',
      '2,000,000 items in one list',
    ],
    [
      '{{ $s := "a" }}{{ range until 60 }}{{ $s = print $s $s }}{{ end }}',
      '32,000,000 characters in one value',
    ],
    ['{{ until 999999999 }}', '2,000,000 items in one list'],
  ])('%s fails with a message', (template, message) =>
    expect(ours(`e '${template}'`)).toContain(message),
  );
});
