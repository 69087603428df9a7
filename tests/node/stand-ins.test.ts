/** `kubarium run --stand-ins`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';

const cwd = mkdtempSync(path.join(tmpdir(), 'kubarium-stand-ins-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const bin = path.resolve(import.meta.dirname, '../../bin/kubarium.js');
const kubarium = (args: string[], input = '') =>
  spawnSync(process.execPath, [bin, ...args], { cwd, input, encoding: 'utf8' });

test('run --stand-ins names each lacking image once, and its session replays', () => {
  const { stderr } = kubarium(
    ['run', '--stand-ins', '--lang', 'en', '--save', 'session.json'],
    `docker pull jane/tool:1
    kubectl create deployment shop --image=jane/shop:1 --replicas=3
    kubectl run typo --image=luksa/kubiaa; sleep 10`,
  );
  expect(stderr.match(/\S+(?=, so a stand-in)/g)).toEqual(['jane/tool:1', 'jane/shop:1']);
  const { stdout } = kubarium(['replay', 'session.json', '--then', 'kubectl get deploy,pods']);
  expect(stdout).toMatch(/shop +3\/3/);
  expect(stdout).toMatch(/typo +0\/1 +\w*ImagePull/);
}, 120_000);
