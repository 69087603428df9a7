/** Runs `volumes/scenarios.sh`, and compares each step with the real kube-controller-manager. */
import { beforeAll, expect, test } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { Player } from '../../src/session/player.ts';
import { normalise } from './releases/normalise.ts';
import * as volumes from './volumes/scenarios.ts';

const recordings = new Map(
  volumes
    .read('real-1.34.3.txt')
    .split(/^#### /m)
    .map((text) => [text.split('\n', 1)[0], text.slice(text.indexOf('\n') + 1)]),
);

/** The lines that only Kubarium has, by scenario. */
const knownSurplus: Readonly<Record<string, RegExp>> = {
  // While an attachment keeps failing, the real controller had not tried a second node after 100 s.
  'refused-elsewhere': /^\+ VolumeAttachment .* refused-elsewhere-b .*\n/m,
};

let player: Player;
const run = (line: string): string => player.command('console', line, 1_000_000);

beforeAll(() => {
  player = new Player({ world: 'one-node@1.34', seed: 1, epoch: 1_767_600_000_000, descriptions });
  player.write('functions.sh', volumes.read('functions.sh'));
  const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
  const edit = `sed -i 's/--controllers=.*/--controllers=${volumes.controllers}/' ${manifest}`;
  run('unalias k');
  run(`source functions.sh; ssh control-plane "sudo ${edit}"; sleep 60`);
}, 60_000);

test.each(volumes.scenarios)(
  'the scenario $name ends each step as on a real control plane',
  ({ name, steps }) => {
    const describe = volumes.followScenario(name);
    run(`begin ${name}`);
    const ours = steps.map((step) => {
      const output = run(`${step}; sleep ${volumes.settleSeconds}`);
      return describe(
        step,
        output.replace(/^Warning: Kubarium.*\n/gm, ''),
        run(`kubectl ${volumes.query(name)}`),
      );
    });
    let text = normalise(ours.join(''));
    const surplus = knownSurplus[name];
    if (surplus !== undefined) {
      expect(text).toMatch(surplus);
      text = text.replace(surplus, '');
    }
    expect(text).toBe(normalise(recordings.get(name) ?? ''));
  },
  60_000,
);
