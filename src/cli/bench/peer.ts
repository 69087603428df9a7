/**
 * Compares Kubarium with Webernetes, another Kubernetes for the browser. In each, a new process boots
 * a cluster and creates one Deployment, and ends when its `readyReplicas` is complete.
 *
 * The task is the same, but the work is not. Kubarium also runs a control plane node, flannel,
 * authentication, admission and the packets between them. Webernetes calls its API in the process,
 * and its scheduler lists all Pods for each decision. It also runs in real time, so its periodic
 * work grows when it has to share a core. That is why the two run in turn, and not side by side.
 */
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { builtFolder, runInTurn, withTemporaryFolder } from './child-process.ts';
import { worldProcess } from './large-worlds.ts';
import { type Measurement, compare, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { type PodFigures, allPodsReady } from './process-figures.ts';

const peerPackage = '@ngrok/webernetes';
const aims: Readonly<Record<number, string>> = { 100: '<= 0.5', 300: '<= 0.3' };

/** Returns nothing, and says so, if the package is not installed. */
export async function measurePeer(options: BenchOptions): Promise<readonly Measurement[]> {
  const entry = findPeer();
  if (entry === undefined) {
    process.stderr.write(
      `kubarium: skipping "peer": ${peerPackage} is not installed. Run \`npm ci\` in a clone of Kubarium.\n`,
    );
    return [];
  }
  return withTemporaryFolder(async (folder) => {
    const bundle = await bundlePeer(entry, folder);
    const rows: Measurement[] = [];
    for (const pods of options.pods === undefined ? [100, 300, 700] : [options.pods]) {
      rows.push(...(await comparePods(bundle, pods, options.runs)));
    }
    return rows;
  });
}

function findPeer(): string | undefined {
  try {
    import.meta.resolve('vite');
    return fileURLToPath(import.meta.resolve(peerPackage));
  } catch {
    return undefined;
  }
}

/** Returns the URL of a bundle. Node cannot load the package, whose imports have no extensions. */
async function bundlePeer(entry: string, outDir: string): Promise<string> {
  const { build } = await import('vite');
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { ssr: entry, outDir, rolldownOptions: { output: { entryFileNames: 'peer.mjs' } } },
  });
  return pathToFileURL(path.join(outDir, 'peer.mjs')).href;
}

async function comparePods(bundle: string, pods: number, runs: number): Promise<Measurement[]> {
  // Three is Webernetes' default. Our nodes, like real ones, have room for 110 Pods.
  const nodes = Math.max(3, Math.ceil(pods / 100));
  const jobs = [
    [worldProcess, `nodes-${nodes}`, String(pods)],
    [path.join(builtFolder, 'bench-peer.js'), bundle, String(nodes), String(pods)],
  ].map((args) => ({ args, expected: allPodsReady(pods) }));
  const samples = await repeat(runs, () => runInTurn(jobs));
  const name = `${pods} Pods on ${nodes} nodes`;
  const against = { other: 'Webernetes', unit: 'CPU s' };
  return [
    ...compare(
      { ...against, name: `${name} with the boot`, aim: aims[pods] },
      samples.map((results) => results.map(({ cpuSeconds }) => cpuSeconds)),
    ),
    ...compare(
      { ...against, name: `${name} after the boot` },
      samples.map((results) =>
        results.map(({ stdout }) => (JSON.parse(stdout) as PodFigures).workCpuSeconds),
      ),
    ),
  ];
}
