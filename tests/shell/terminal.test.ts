/** What the page gets for pasted blocks, pagers and manual pages, in local and remote shells. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { ScreenRecord } from '../../src/host/terminals/screen-report.ts';
import { Player } from '../../src/session/player.ts';
import { builtins } from '../../src/shell/builtins/builtins.ts';
import { manualEntries } from '../../src/shell/commands/man/entries.ts';
import type { PromptRecord } from '../../src/trace/records.ts';
import { Terminals } from '../../src/views/observer/terminals.ts';
import type { TerminalPart } from '../../src/views/views.ts';

const terminals = new Terminals();
let player: Player;
let terminal = 'console';

beforeAll(() => {
  player = new Player({
    world: 'three-nodes',
    seed: 1,
    epoch: 0,
    sink: ({ record }) => {
      if (record.type === 'terminal') terminals.print(record, 0);
      if (record.type === 'prompt') terminals.prompt(record as unknown as PromptRecord);
      if (record.type === 'screen') terminals.take(record as ScreenRecord);
    },
  });
  run('kubectl run box --image=busybox -- sleep 9999; kubectl wait --for=condition=Ready pod/box');
  run('docker pull busybox; scp -r .ssh worker-1:');
});

const run = (command: string): string => player.command('console', command);

/** Enters text at once. Returns what the page gets, with every prompt as `$ `. */
function enter(typed: string): { text: string; parts: readonly TerminalPart[] } {
  terminals.update(false);
  player.plan({ at: player.world.now, input: { type: 'line', terminal, text: typed } });
  player.advance(4000);
  const { text = '', parts = [] } =
    terminals.update(false).find((each) => each.terminal === terminal) ?? {};
  return { text: text.replaceAll(/(\w+@[\w-]+:\S+|\/ )[$#] /g, '$ '), parts };
}

function openTerminal(): void {
  terminal += '+';
  enter('');
}

const textOf = (parts: readonly TerminalPart[], kind: TerminalPart['is']): string =>
  parts.map((part) => (part.is === kind && 'text' in part ? part.text : '')).join('');

const block = 'cat <<EOF\na: !Ref b\n\nEOF\nfor i in 1 2; do\necho $i\ndone\nsleep 1\necho a \\\nb';
const shown =
  'cat <<EOF\n> a: !Ref b\n> \n> EOF\na: !Ref b\n\n$ for i in 1 2; do\n> echo $i\n> done\n1\n2\n' +
  '$ sleep 1\n$ echo a \\\n> b\na b\n$ ';

describe.each(
  [
    ['true'],
    ['sudo -i'],
    ['ssh worker-1'],
    ['ssh worker-1', 'sudo -i'],
    ['ssh worker-1', 'ssh worker-2'],
    ['kubectl exec -it box -- sh'],
    ['docker run -it busybox'],
  ].map((logins) => ({ logins })),
)('after $logins', ({ logins }) => {
  test('a block that includes the login shows each line once, at its prompt', () => {
    openTerminal();
    expect(enter([...logins, block].join('\n')).text).toBe([...logins, shown].join('\n$ '));
  });

  test('a pasted block and a typed line are shown once', () => {
    expect(enter(block).text).toBe(shown);
    expect(enter('echo x').text).toBe('echo x\nx\n$ ');
  });

  test('less reports its text, prints it, and does not wait', () => {
    const { text, parts } = enter('seq 2 | less -N +G; echo next');
    expect(text).toMatch(/\n1\n2\nnext\n\$ $/);
    expect(parts).toContainEqual({
      is: 'pager-start',
      options: { title: '', flags: 'N', keys: 'G' },
    });
    expect([textOf(parts, 'pager-text'), textOf(parts, 'pager-output')]).toEqual([
      '1\n2\n',
      '1\n2\n',
    ]);
  });

  test('less does not page into a pipe, a file or a variable', () => {
    expect(
      enter(
        'seq 2 | less | cat; seq 2 | less >/tmp/f$$; x=$(seq 2 | less); seq 2 | less >/dev/null',
      ).parts,
    ).toEqual([]);
  });
});

test.each([
  ['sudo less /etc/hostname', 'laptop'],
  ['ssh -t worker-1 less /etc/hostname', 'worker-1'],
  ['kubectl exec -it box -- less /etc/hostname', 'box'],
  ['kubectl get pods -w | less', 'Running'],
  ['man grep', 'ignore case'],
])('%s pages', (command, expected) => {
  openTerminal();
  expect(textOf(enter(command).parts, 'pager-text')).toContain(expected);
});

describe('man', () => {
  test('has an entry for every program and builtin', () => {
    const programs = [...player.world.machines.values()].flatMap((each) => [
      ...new Map(each.programs).keys(),
    ]);
    const names = new Set([...programs, ...Object.keys(builtins)]);
    // A name with a space is another release of a program.
    expect([...names].filter((name) => !name.includes(' ') && !manualEntries().has(name))).toEqual(
      [],
    );
  });

  test.each(['bash -c', 'ssh control-plane'])('shows a page for every command: %s', (shell) => {
    const sweep =
      'for c in $(ls /usr/bin) $(ls /usr/local/bin 2>/dev/null); do man $c | grep -q SYNOPSIS || echo $c; done';
    expect(run(`${shell} '${sweep}'`)).toBe('');
  });

  test.each([
    ['man kubectl-get', 'kubectl get --help'],
    ['man kubectl config use-context', 'kubectl config use-context --help'],
    ['man kubectl-port-forward', 'kubectl port-forward --help'],
    ['man helm-repo-add', 'helm repo add --help'],
    ['man docker-run', 'docker run --help'],
    ['man minikube-start', 'minikube start --help'],
    ['ssh worker-1 man kubeadm-reset', 'ssh worker-1 kubeadm reset --help'],
  ])('%s is the help of the subcommand', (command, help) => {
    expect(run(command)).toBe(run(help));
  });

  test.each(['kubectl', 'kubeadm', 'crictl', 'ctr', 'ip', 'iptables'])(
    'includes the help of %s',
    (name) => {
      expect(run(`ssh control-plane man ${name}`)).toContain('DESCRIPTION');
    },
  );

  test('passes no operands to a command', () => {
    expect(run('man kubectl-delete-pod-box')).toBe('No manual entry for kubectl-delete-pod-box\n');
  });

  test('-k searches the summaries', () => {
    expect(run('man -k rename')).toBe('mv                   - move or rename files\n');
  });
});
