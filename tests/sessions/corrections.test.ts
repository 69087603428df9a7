/**
 * Each correction has a file of an earlier release, whose work or mark needs the earlier behaviour.
 * See "Corrections" in src/session/README.md.
 */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { timeResolution } from '../../src/kernel/index.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import {
  corrections,
  currentRevision,
  markRules,
  revisionOf,
  revisions,
  startRules,
} from '../../src/lib/corrections.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { replayResult } from '../../src/worker/sessions/verify-result.ts';
import { markByReplay, readResult } from '../../tools/sessions/solved-results.ts';
import { printedOutcomeOf } from './printed-outcome.ts';
import { openInLaterRelease } from './recorded.ts';

interface Row {
  readonly name: string;
  /** Below tests/sessions, without `.json`. */
  readonly file: string;
  /** For a session: a script that shows the work, and its output in the earlier release. A result has its mark. */
  readonly work?: readonly [script: string, output: string];
  /** Whether the correction acts before the first input. */
  readonly actsAtBoot?: true;
  /** For a teacher's lesson: the folder that contains it. */
  readonly lessons?: string;
}

const ofRelease = (commit: string, rows: readonly Omit<Row, 'file'>[]): Row[] =>
  rows.map((row) => ({ ...row, file: `${commit}/corrections/${row.name}` }));

const blog = [
  'kubectl exec deploy/blog -- cat /usr/share/nginx/html/index.html',
  'My blog',
] as const;
const team = ['kubectl get namespace team -o name', 'namespace/team'] as const;

const rows: readonly Row[] = [
  ...ofRelease('37c7164', [
    { name: 'ingressWebhook', work: ['kubectl get ing -o name', 'ingress.networking.k8s.io/site'] },
  ]),
  {
    name: 'currentExamples',
    file: '63f09cf5/built-in-files',
    work: ['kubectl exec deploy/redis-leader -- redis-cli get a', '1'],
  },
  {
    name: 'chartValues',
    file: '63f09cf5/built-in-files',
    work: ['kubectl get deploy,hpa -o name | grep site', 'deployment.apps/site-nginx'],
  },
  // The upgrade takes longer, so its ssh reads the next typed line.
  {
    name: 'upgradeRunsJob',
    file: '63f09cf5/upgrade',
    work: ['kubectl get node control-plane -o jsonpath={..kubeletVersion}', 'v1.33.1'],
  },
  ...ofRelease('b20d641b', [
    { name: 'helmCreateObjects', work: blog },
    { name: 'helmNeedsUnicode', work: blog },
    { name: 'mongoInitScripts', work: ['docker ps --format {{.Names}}', 'db'] },
    { name: 'largeCalicoDefinition', work: ['kubectl get installation -o name | wc -l', '1'] },
    { name: 'standInCommands', work: ['kubectl exec worker -- cat /tmp/note', 'kept'] },
    { name: 'versionedGates', work: team },
    { name: 'auditAndEncryptionChecks', work: team },
    { name: 'signerRefusesBundle', work: ['kubectl get pods -l app=web -o name | wc -l', '1'] },
    {
      name: 'upgradeReplacesAddons',
      work: ['kubectl -n kube-system get deploy coredns -o jsonpath={..limits.memory}', '300Mi'],
    },
    {
      name: 'trustBundleRole',
      work: ["ssh worker-1 'sudo cat /opt/local-path-provisioner/*/note'", 'kept'],
      actsAtBoot: true,
    },
    {
      name: 'resourceModel',
      work: ["kubectl exec db -- psql -U postgres -tAc 'select body from notes'", 'kept'],
    },
    // A startup probe asks kuard for /healthz.
    { name: 'missingPages' },
    // A goal reads a name for a Pod that the previous step deleted.
    { name: 'namesFollowSteps', lessons: 'b20d641b/corrections' },
    // A liveness probe has the Service's port.
    { name: 'lastingRepairs' },
    // `kubectl explain --help` counted as a use of `kubectl explain`.
    { name: 'commandEffects' },
    // A probe's path has no first slash.
    { name: 'moreSpellings' },
  ]),
  ...ofRelease('681b9d90', [
    // The server has the route `/{*rest}`, which only express 5 knows.
    { name: 'express4', work: ['curl -s localhost:3000/a', 'kept'] },
    // The server calls 400 functions deep.
    { name: 'shallowStack', work: ['curl -s localhost:3000', 'kept'] },
    // An earlier command leaves a job running in the container.
    { name: 'backgroundOutput', work: ['kubectl exec web -- cat /note', 'kept'] },
    { name: 'wgetVerifies', work: ['kubectl exec web -- cat /note', 'ok'] },
    // After `--nodes 3` was refused, the learner started one node, and mounted a file of it.
    { name: 'minikubeNodes', work: ['kubectl exec web -- cat /data/note', 'kept'] },
  ]),
];

const tables: readonly Record<string, string>[] = [corrections, startRules, markRules];

function printedBy(session: SessionFile, script: string): string {
  const { objects, lines } = printedOutcomeOf(session, script);
  return [...objects, ...lines].join('\n').trim();
}

function markOf(result: SessionFile, { lessons }: Row) {
  if (lessons === undefined) return markByReplay(result);
  const read = readerOf(join(import.meta.dirname, lessons));
  const { lesson } = valueOf(readLesson(read, result.lesson!.id));
  return { solved: replayResult(result, lesson, descriptions).solved };
}

/** Adds an input that raises the revision before all others. */
const raised = (session: SessionFile, revision: number): SessionFile => ({
  ...session,
  inputs: [{ at: session.inputs[0].at, input: { type: 'revision', revision } }, ...session.inputs],
});

/** Turns on one correction until the test ends. If a running world can get it, an input does that. */
function forced(session: SessionFile, { name, actsAtBoot }: Row): SessionFile {
  const table = tables.find((each) => name in each)!;
  const release = table[name];
  const isByInput = table === corrections && !actsAtBoot;
  // No other correction has a revision between two releases.
  const revision = revisionOf(session.book) + (isByInput ? 0.5 : 0);
  Object.assign(revisions, { forced: revision });
  table[name] = 'forced';
  onTestFinished(() => {
    table[name] = release;
    Reflect.deleteProperty(revisions, 'forced');
  });
  return isByInput ? raised(session, revision) : session;
}

test('every correction has a file', () => {
  expect(new Set(rows.map(({ name }) => name))).toEqual(new Set(tables.flatMap(Object.keys)));
});

describe.each(rows.filter(({ work }) => work))('$name', (row) => {
  const [script, output] = row.work!;

  test('its session opens whole', () => {
    const { session, differences } = openInLaterRelease(readResult(row.file));
    expect(differences).toEqual([]);
    expect(printedBy(session, script)).toBe(output);
  });

  test('with the correction, the migration cannot restore its work', () => {
    const { session } = openInLaterRelease(forced(readResult(row.file), row));
    expect(printedBy(session, script)).not.toBe(output);
  });
});

describe.each(rows.filter(({ work }) => !work))('$name', (row) => {
  const result = readResult(row.file);

  test('its result keeps its mark', () => {
    // A rule for marks must not follow a raised revision.
    const played = row.name in markRules ? raised(result, currentRevision) : result;
    expect(markOf(played, row)).toEqual(result.mark);
  });

  test('with the correction, its mark changes', () => {
    expect(markOf(forced(result, row), row)).not.toEqual(result.mark);
  });
});

test('programs that already run follow a raised revision', () => {
  const servers = [
    '8080 kodekloud/webapp-color',
    '8080 paulbouwer/hello-kubernetes',
    '8080 gcr.io/kuar-demo/kuard-amd64:blue',
    '80 registry.k8s.io/hpa-example',
    '8000 crccheck/hello-world',
  ];
  const start = servers.map((server, i) => `docker run -d -p 8${i}:${server}`).join('\n');
  const look = `for i in 0 1 2 3 4; do curl -so /dev/null -w '%{http_code} ' localhost:8$i/healthz; done
    kubectl get clusterroles | grep -c trust-bundle-discovery`;
  const { record: _, ...earlier } = readResult('b20d641b/corrections/versionedGates');
  const [{ at }] = earlier.inputs;
  const until = at + 120_000;
  const inputs: SessionFile['inputs'] = [
    { at, input: { type: 'script', run: 1, script: `${start}; sleep 5; (${look}) > before` } },
    { at: until - timeResolution, input: { type: 'revision', revision: currentRevision } },
  ];
  expect(printedBy({ ...earlier, inputs, until }, `cat before; ${look}`)).toBe(
    '200 200 200 200 200 0\n404 404 404 404 404 1',
  );
});
