/**
 * Compares the commands for releases with recordings of Helm 4.2.0, which ran against
 * `kubarium serve`. A recording has `$ command`, its output, `[stderr]` and its errors, and `[exit N]`.
 */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { decodeRelease, encodeRelease } from '../../src/programs/helm/release/release.ts';
import { Player } from '../../src/session/player.ts';

const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8');

function playerWithCharts(folders: readonly string[]): Player {
  const player = new Player({ world: 'three-nodes', seed: 1, epoch: 1_767_600_000_000 });
  for (const folder of folders) {
    const root = join(import.meta.dirname, 'charts', folder);
    for (const name of readdirSync(root, { recursive: true, encoding: 'utf8' })) {
      const path = `${folder}/${name.replaceAll('\\', '/')}`;
      if (statSync(join(root, name)).isFile()) player.write(path, read(`charts/${path}`));
    }
  }
  return player;
}

/** Replaces what differs between two runs: times, ages, ids and addresses. */
const normalize = (text: string): string =>
  text
    .replaceAll(/\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, 'TIME')
    .replaceAll(/\d{4}-\d\d-\d\d[T ][\d:.]{8,}(Z| \+0000 UTC *)/g, 'TIME')
    .replaceAll(/UPDATED +/g, 'UPDATED')
    .replaceAll(/(modifiedAt=|resourceVersion: "|uid: )[\w-]+/g, '$1N')
    .replaceAll(/ {3}\d+s( +|$)/gm, ' AGE ')
    .replaceAll(/10\.\d+\.\d+\.\d+ */g, 'IP')
    .replaceAll(/CLUSTER-IP +/g, 'CLUSTER-IP')
    .replaceAll(/(corner-shop-\w{8,10})-\w{5}/g, '$1');

function play(player: Player, command: string): string {
  const report = `code=$?; [ -s /tmp/errors ] && echo '[stderr]'; cat /tmp/errors; echo "[exit $code]"`;
  return player.command('console', `{ ${command}; } 2>/tmp/errors; ${report}`);
}

/** Plays the commands of a recording, and compares their output with it. */
function compare(player: Player, recording: string): void {
  for (const [, command = '', output = ''] of recording.matchAll(
    /^\$ (.*)\n([^]*?^\[exit \d+]\n)/gm,
  ))
    expect.soft(normalize(play(player, command)), command).toBe(normalize(output));
}

/** Decodes a Secret's data without the product's code, and replaces the times. */
function storedJson(data: string): unknown {
  const compressed = Buffer.from(Buffer.from(data, 'base64').toString(), 'base64');
  return withoutTimes(gunzipSync(compressed).toString());
}

const withoutTimes = (json: string): unknown =>
  JSON.parse(json.replaceAll(/"2\d{3}-\d\d-\d\dT[\d:.]+Z"/g, '"TIME"'));

const dataOf = (player: Player, name: string, namespace: string): string =>
  player
    .command(
      'console',
      `kubectl get secret sh.helm.release.v1.${name}.v1 -n ${namespace} -o jsonpath={.data.release}`,
    )
    .trim();

/** Splits a recording before a command. */
function splitAt(recording: string, command: string): [string, string] {
  const at = recording.indexOf(`$ ${command}`);
  expect(at).toBeGreaterThan(0);
  return [recording.slice(0, at), recording.slice(at)];
}

const recordedData: string = JSON.parse(read('releases/release-secret.json')).data.release;

describe('helm', () => {
  it('installs, upgrades, rolls back and stores a release as the real Helm does', () => {
    const mistakes = 'unquoted-number unknown-field unknown-kind no-kind nil-pointer'.split(' ');
    const player = playerWithCharts(['shop', 'vault', ...mistakes.map((m) => `mistakes/${m}`)]);
    const [first, rest] = splitAt(read('releases/release.txt'), 'helm upgrade');
    compare(player, first);
    expect(storedJson(dataOf(player, 'corner', 'town'))).toEqual(storedJson(recordedData));
    compare(player, rest);
  });

  it('runs and stores hooks and tests as the real Helm does', () => {
    const player = playerWithCharts(['hooks']);
    const [first, rest] = splitAt(read('releases/hooks.txt'), 'helm upgrade');
    compare(player, first);
    const recorded = withoutTimes(read('releases/release-decoded-hooks.json'));
    expect(storedJson(dataOf(player, 'h', 'hooked'))).toEqual(recorded);
    compare(player, rest);
  });

  it("reads the real Helm's Secret, and loses nothing when it writes it again", () => {
    const release = decodeRelease(recordedData, {});
    expect(release).toMatchObject({ name: 'corner', version: 1, info: { status: 'deployed' } });
    expect(storedJson(encodeRelease(release!))).toEqual(storedJson(recordedData));
  });
});
