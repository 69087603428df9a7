/** Explains a wrong typed answer without revealing the right one. */
import type { ASTNode } from '@marcbachmann/cel-js';
import type { ConfigMap, Node, Pod, Secret, Service } from '../../../api/types.gen.ts';
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { mayMean } from '../../../lib/near-miss.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { CompiledExpression } from '../scope.ts';
import type { AnswerFinding } from './finding.ts';
import type { Frame } from './frame.ts';
import { subjectOfObject } from './near-names.ts';
import { childrenOf, loopOf } from './syntax.ts';

type Meaning = Omit<AnswerFinding, 'is'>;

const maxLength = 200;
/** The most variants of an answer that are tried for each kind of slip. */
const maxVariants = 30;
/** Matches a text that is likely to be in the cluster by chance. */
const commonText = /^(.{0,2}|\d+|yes|true|false|none)$/i;
/** The kinds that a beginner knows. Internal objects often have the same names as these. */
const familiarKinds =
  /^(Pod|Node|Namespace|Service|Ingress|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job|ConfigMap|Secret|PersistentVolume(Claim)?|StorageClass|NetworkPolicy|Role(Binding)?)$/;

/** Returns how a text differs from an accepted answer, or else what it is in the cluster. */
export function examineAnswer(
  { expression, value }: CompiledExpression,
  frame: Frame,
  state: ClusterState,
): AnswerFinding | undefined {
  const actual = frame.lookUp('answer');
  if (typeof actual !== 'string' || actual === '' || actual.length > maxLength) return undefined;
  const meanings = [...meaningsIn(state)];
  const known = [
    ...new Set([
      ...textsIn(frame.compiler.parse(expression), frame),
      ...meanings.map((each) => each.actual),
    ]),
  ];
  const lower = actual.toLowerCase();
  const isOtherValue = meanings.some((each) => each.actual === actual);
  const slips = [
    ['case', [lower, ...known.filter((text) => text.toLowerCase() === lower)]],
    [
      'excess',
      actual.split(/[\s"'`“”‘’<>=,。]+/).flatMap((word) => [word, word.replace(/^\w+\/|\.$/g, '')]),
    ],
    [
      'part',
      known.filter(
        (text) =>
          text !== actual && wordsOf(text).includes(wordsOf(actual)) && text.includes(actual),
      ),
    ],
    ['spelling', isOtherValue ? [] : known.filter((text) => mayMean(actual, text))],
  ] as const;
  const isAccepted = (text: string): boolean =>
    text !== '' && value((name) => (name === 'answer' ? text : frame.lookUp(name))) === true;
  const slip = slips.find(([, texts]) => texts.slice(0, maxVariants).some(isAccepted));
  if (slip) return { is: 'answer', actual, meaning: slip[0] };
  const found = meanings.find(
    (each) =>
      each.actual === actual && (!each.subject?.kind || familiarKinds.test(each.subject.kind)),
  );
  return found && !commonText.test(actual) ? { is: 'answer', ...found } : undefined;
}

/** Only whole words count as a part, so that an answer cannot be guessed letter by letter. */
const wordsOf = (text: string): string => ` ${text.split(/[^\p{L}\d]/u).join(' ')} `;

/** Returns the texts that the parts of an expression evaluate to, outside its loops. */
function textsIn(node: ASTNode, frame: Frame): string[] {
  if (loopOf(node)) return [];
  const value = tryToEvaluate(node, frame);
  if (typeof value !== 'string') return childrenOf(node).flatMap((each) => textsIn(each, frame));
  // A pattern stands for its required text.
  return [value, value.replaceAll(/(\([^()]*\)|\[.\]|")\?|\(\?i\)|[\^$[\]\\]/g, '')];
}

/** Returns undefined for a part that does not compile alone, such as the inside of a macro. */
function tryToEvaluate(node: ASTNode, frame: Frame): unknown {
  try {
    return frame.valueOf(node);
  } catch {
    return undefined;
  }
}

/** Lists the values that a learner may copy from kubectl's output. */
function* meaningsIn(state: ClusterState): Generator<Meaning> {
  for (const object of state.objects.values()) {
    const subject = subjectOfObject(object);
    const { kind, metadata } = object;
    if (!/^(Event|Lease|Endpoints|CSINode|IPAddress|ServiceAccount)$/.test(kind))
      yield { actual: metadata.name, meaning: 'name', subject };
    if (kind === 'Node')
      for (const { type, address } of (object as Node).status?.addresses ?? [])
        if (type.endsWith('IP')) yield { actual: address, meaning: 'address', subject };
    if (kind === 'Service')
      yield { actual: (object as Service).spec?.clusterIP ?? '', meaning: 'address', subject };
    if (kind === 'Pod') yield* meaningsInPod(object as Pod);
    if (kind === 'ConfigMap' || kind === 'Secret')
      yield* meaningsInData(object as ConfigMap | Secret);
  }
}

function* meaningsInPod(pod: Pod): Generator<Meaning> {
  const subject = subjectOfObject(pod);
  if (!pod.spec?.hostNetwork)
    yield { actual: pod.status?.podIP ?? '', meaning: 'address', subject };
  for (const { image = '' } of pod.spec?.containers ?? []) {
    yield { actual: image, meaning: 'image', subject };
    const [, detail, tag] = /([^/:@]+):([\w.-]+)$/.exec(image) ?? [];
    for (const actual of tag ? [tag, tag.replace(/^v/, '')] : [])
      yield { actual, meaning: 'version', detail };
  }
}

function* meaningsInData(object: ConfigMap | Secret): Generator<Meaning> {
  const subject = subjectOfObject(object);
  for (const [detail, text] of Object.entries(object.data ?? {})) {
    if (text.length > maxLength) continue;
    const isEncoded = object.kind === 'Secret';
    if (isEncoded) yield { actual: text, meaning: 'encoded', subject, detail };
    const plain = isEncoded ? (decodeBase64(text) ?? '') : text;
    yield { actual: plain.trim(), meaning: 'value', subject, detail };
  }
}
