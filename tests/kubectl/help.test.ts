/**
 * kubectl's commands and flags in each release. `REWRITE=1` records the facts of the real help
 * again, from the binaries that tests/parity uses.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { type Minor, minors, newestOf } from '../../src/lib/kubernetes/releases.ts';
import { splitCommands } from '../../src/views/command-help/command-line.ts';
import { findKubectl } from '../parity/worlds.ts';
import { isRewriting } from '../rewriting.ts';
import { helpFacts } from './help-facts.mjs';
import { KubectlRig } from './rig.ts';

function kubectlOf(release: string): KubectlRig {
  const rig = new KubectlRig();
  rig.rig.machine.kubernetesRelease = release;
  return rig;
}

/** Returns a command's help and that of every command that it lists, by command line. */
function helpPages(run: (line: string) => string, path = ''): [line: string, text: string][] {
  const text = run(`${path}--help`);
  const lists = text.match(/^.*Commands.*:\n(.+\n)+/gm)?.join('') ?? '';
  const names = lists.match(/(?<=^ {2})[a-z-]+/gm) ?? [];
  return [[`${path}--help`, text], ...names.flatMap((name) => helpPages(run, `${path}${name} `))];
}

const factsOf = (run: (line: string) => string): string =>
  [...helpPages(run), ['options', run('options')] as const]
    .map(([line, text]) => `$ kubectl ${line}\n${helpFacts(text)}`)
    .join('\n');

it.each(['1.33', '1.34'] as const)(
  'the help has the facts and layout of the real %s',
  (minor) => {
    const file = `${import.meta.dirname}/goldens/help-${minor}.txt`;
    const binary = isRewriting() ? findKubectl(minor) : undefined;
    const options = { env: { HOME: '/home/learner' }, encoding: 'utf8' } as const;
    if (binary !== undefined)
      writeFileSync(
        file,
        factsOf((line) => execFileSync(binary, line.split(' '), options)),
      );
    const real = readFileSync(file, 'utf8');
    const rig = kubectlOf(newestOf(minor));
    rig.home = options.env.HOME;
    // The recording is of 1.33.4. `explain -o` came in 1.33.2, after the simulated 1.33.1.
    const wanted =
      minor === '1.33' ? real.replace("-o, --output='plaintext'", "--output='plaintext'") : real;
    expect(factsOf((line) => rig.run(line).out)).toBe(wanted);
  },
  120_000,
);

/** Returns the arguments of each kubectl command in the examples of a help page. */
function examplesIn(page: string): string[][] {
  const text = /^Examples:\n((?: {2}.*\n)+)/m.exec(page)?.[1] ?? '';
  const lines = text.replaceAll('\\\n', '').match(/^ +[^# \n].*/gm) ?? [];
  return lines
    .flatMap((line) => splitCommands(line))
    .flatMap((command) => {
      const words = command.map((word) => word.text);
      const start = words.indexOf('kubectl');
      return start < 0 ? [] : [words.slice(start + 1)];
    });
}

it.each(minors)('kubectl %s parses all its examples without a warning', (minor) => {
  const rig = kubectlOf(newestOf(minor));
  rig.file('/root/team.kuberc', 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n');
  const examples = helpPages((line) => rig.run(line).out).flatMap(([, page]) => examplesIn(page));
  expect(examples.length).toBeGreaterThan(300);
  for (const words of examples) {
    // With --help, kubectl stops after parsing.
    const { err, code } = rig.run(words.toSpliced(1, 0, '--help'));
    expect({ err, code }, words.join(' ')).toEqual({ err: '', code: 0 });
  }
});

const previous = (minor: Minor): Minor => minors[minors.indexOf(minor) - 1] ?? minor;

function output(minor: Minor, line: string, env: Record<string, string> = {}): string {
  const rig = kubectlOf(newestOf(minor));
  rig.env = env;
  const { out, err } = rig.run(line);
  return out + err;
}

it.each<[Minor, string, string]>([
  ['1.34', 'autoscale --cpu=50% -h', 'unknown flag: --cpu'],
  ['1.34', 'autoscale --memory=50% -h', 'unknown flag: --memory'],
  ['1.34', 'top pod --show-swap -h', 'unknown flag: --show-swap'],
  ['1.34', 'api-resources -o json', '--output json is not available'],
  ['1.34', 'explain -o plaintext -h', "unknown shorthand flag: 'o' in -o"],
  ['1.35', 'get pods -o kyaml', 'unable to match a printer'],
  ['1.35', 'config set-context --current -n dev', "unknown shorthand flag: 'n' in -n"],
  ['1.35', '--as-user-extra a=b get -h', 'unknown flag: --as-user-extra'],
  ['1.35', 'alpha kuberc -h', 'No alpha commands'],
  ['1.36', 'kuberc -h', 'unknown command "kuberc"'],
  ['1.36', 'explain -R -h', "unknown shorthand flag: 'R' in -R"],
  ['1.36', 'attach --detach-keys=ctrl-x -h', 'unknown flag: --detach-keys'],
  ['1.36', 'diff --show-secrets -h', 'unknown flag: --show-secrets'],
  ['1.37', 'explain --max-depth=1 -h', 'unknown flag: --max-depth'],
])('before %s, "%s" fails and names that release', (minor, line, error) => {
  expect(output(previous(minor), line)).toMatch(
    new RegExp(`${error}[^]*\\nkubarium: .* needs Kubernetes ${minor} or later`),
  );
  expect(output(minor, line)).not.toMatch(/^(error|kubarium):/m);
});

it.each<[Minor, string, string]>([
  ['1.34', 'autoscale --cpu-percent=5', 'Flag --cpu-percent has been deprecated, Use --cpu'],
  ['1.34', '__completeNoDesc autoscale --cp', '--cpu\n:4'],
  ['1.35', '__completeNoDesc get -o k', 'kyaml'],
  ['1.35', 'get -h', 'json|yaml|kyaml|name'],
  ['1.35', '--help', '\n  alpha '],
  ['1.36', '__completeNoDesc ku', 'kuberc'],
  ['1.36', 'alpha kuberc', 'this command is now "kubectl kuberc"'],
  ['1.36', 'debug -h', "--profile='general'"],
  ['1.36', 'wait -h', '--for=[]'],
  ['1.36', 'inspect', 'Did you mean this?\n\tdescribe'],
  ['1.37', 'annotate -h', '--recursive=true'],
  ['1.37', 'run -f pod.yaml', 'Flag shorthand -f has been deprecated'],
])('since %s, "%s" prints %j', (minor, line, text) => {
  expect(output(previous(minor), line)).not.toContain(text);
  expect(output(minor, line)).toContain(text);
});

it('KUBECTL_KYAML switches the format only while it is alpha or beta', () => {
  const offering = (value: string) =>
    minors.filter((minor) => output(minor, 'get -h', { KUBECTL_KYAML: value }).includes('kyaml'));
  expect(offering('true')[0]).toBe('1.34');
  expect(offering('false')[0]).toBe('1.37');
});

it('a flag that no release has gets no note', () => {
  expect(output('1.33', 'get --cpu=1')).toBe(
    "error: unknown flag: --cpu\nSee 'kubectl get --help' for usage.\n",
  );
});
