/** Finds objects' names and addresses and the labels in a text, each with the key that highlights it. */
import { labelKey } from '../../../scene/highlight.ts';
import type { SceneModel } from '../../../scene/model.ts';
import { commandStart } from '../console/output.ts';
import { type Clues, cluesAt, columnAt, type Context, contextOf, type Passage } from './clues.ts';
import { kindReader } from './kinds.ts';

export interface Mention {
  /** Offsets in the line. */
  readonly start: number;
  readonly end: number;
  /** The value for `selection.hovered`. */
  readonly key: string;
}

export interface Candidate {
  readonly uid: string;
  readonly name: string;
  /** In lower case. */
  readonly kind: string;
  readonly namespace: string;
  readonly cluster?: string | undefined;
}

/** Only the start of a longer line is read. */
const LINE_MAX = 4_000;
const NAME = /(?<![\w.-])\w(?:[\w.-]*\w)?/g;
const PAIR = /(?<![\w./-])(?=((\w[\w./-]*)(?:==?|": ?"|: ["']?)(\w(?:[\w.-]*\w)?)))/g;
const ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}\b/g;
const SELECTOR_START = /(?:\s-l|--selector|Selector:)[\s='"]*$/;
/** A Service's DNS name: `web.shop` or `web.shop.svc.cluster.local`. */
const HOST = /^([^.]+)\.([^.]+)(?:\.svc(?:\..*)?)?$/;
/** Without any clue, a name means the first of these kinds that has it. */
const USUAL_KINDS = ['deployment', 'statefulset', 'daemonset', 'cronjob', 'job', 'pod', 'service'];

/** Returns a line's mentions in order. A name that could mean several objects is left out. */
export function findMentions(passage: Passage, model: SceneModel): Mention[] {
  const context = contextOf({ ...passage, line: passage.line.slice(0, LINE_MAX) });
  const labels = findLabels(context, model);
  const from = commandStart(context.line) ?? 0;
  const names = [...findNames(context, model), ...findAddresses(context, model)].filter(
    ({ start, end }) =>
      start >= from && labels.every((label) => end <= label.start || start >= label.end),
  );
  return [...labels, ...names].sort((a, b) => a.start - b.start);
}

/** Finds the pairs whose key is a label of some Pod. A selector's pairs are one mention. */
function findLabels(context: Context, { pods }: SceneModel): Mention[] {
  const { line } = context;
  const all = [...pods.values()];
  const found: { start: number; end: number; pairs: string }[] = [];
  const isSelector = (start: number): boolean =>
    SELECTOR_START.test(line.slice(0, start)) || columnAt(context, start) === 'SELECTOR';
  for (const { 1: text = '', 2: name = '', 3: value, index } of line.matchAll(PAIR)) {
    const [pairs, end, last] = [`${name}=${value}`, index + text.length, found.at(-1)];
    if (last && line.slice(last.end, index) === ',' && isSelector(last.start)) {
      Object.assign(last, { end, pairs: `${last.pairs},${pairs}` });
      continue;
    }
    // `name` is a field of every object, even if some Pod also has it as a label.
    const isLabel = all.some(({ labels }) =>
      name === 'name' ? labels[name] === value : Object.hasOwn(labels, name),
    );
    if (isLabel || isSelector(index)) found.push({ start: index, end, pairs });
  }
  return found.map(({ start, end, pairs }) => ({ start, end, key: labelKey(pairs) }));
}

function findAddresses({ line }: Context, { machines, pods, services }: SceneModel): Mention[] {
  return [...line.matchAll(ADDRESS)].flatMap(({ 0: address, index: start }) => {
    const [key, ...others] = [
      ...[...machines.values()].flatMap(({ ip, name }) =>
        ip === address ? `machine/${name}` : [],
      ),
      ...[...pods.values()].flatMap(({ ip, uid, hostNetwork }) =>
        ip === address && !hostNetwork ? uid : [],
      ),
      ...[...services.values()].flatMap(({ clusterIP, uid }) => (clusterIP === address ? uid : [])),
    ];
    return key === undefined || others.length > 0
      ? []
      : { start, end: start + address.length, key };
  });
}

function findNames(context: Context, model: SceneModel): Mention[] {
  const all = candidatesOf(model);
  const kindOf = kindReader(all.map(({ kind }) => kind));
  return [...context.line.matchAll(NAME)].flatMap(({ 0: word, index }, at, words) => {
    const end = index + word.length;
    const [, host, namespace] = HOST.exec(word) ?? [];
    const named = all.filter(
      (each) =>
        each.name === word ||
        (each.kind === 'service' && each.name === host && each.namespace === namespace),
    );
    if (named.length === 0) return [];
    const clues = cluesAt(context, index, end, kindOf);
    const isHost = named.every(({ name }) => name !== word);
    const chosen = choose(named, isHost ? { ...clues, namespace } : clues);
    if (chosen === undefined) return [];
    const prefix = context.line[index - 1] === '/' ? words[at - 1] : undefined;
    const start = prefix && kindOf(prefix[0]) === chosen.kind ? prefix.index : index;
    return { start, end, key: chosen.uid };
  });
}

export function candidatesOf(model: SceneModel): Candidate[] {
  const { pods, services, owners, cards, machines, hollowNodes } = model;
  const ofKind = (
    kind: string,
    { uid, name, namespace, cluster }: Omit<Candidate, 'kind'>,
  ): Candidate => ({ uid, name, namespace, cluster, kind: kind.toLowerCase() });
  return [
    ...[...pods.values()].map((pod) => ofKind('Pod', pod)),
    ...[...services.values()].map((service) => ofKind('Service', service)),
    ...[...owners.values(), ...cards.values()].map((object) => ofKind(object.kind, object)),
    ...[...machines.keys(), ...hollowNodes.keys()].map((name) =>
      ofKind('Node', { uid: `machine/${name}`, name, namespace: '' }),
    ),
  ];
}

function choose(named: readonly Candidate[], clues: Clues): Candidate | undefined {
  let left = named.filter(
    ({ kind, namespace }) =>
      kind === (clues.kind ?? kind) &&
      (namespace === '' || namespace === (clues.namespace ?? namespace)),
  );
  function prefer(field: keyof Candidate, values: readonly (string | undefined)[]): void {
    const best = values.find((value) => value && left.some((each) => each[field] === value));
    if (best !== undefined) left = left.filter((each) => each[field] === best);
  }
  prefer('cluster', [clues.likelyCluster]);
  prefer('kind', clues.likelyKinds);
  prefer('namespace', clues.likelyNamespaces);
  prefer('kind', USUAL_KINDS);
  return left.length === 1 ? left[0] : undefined;
}
