/** What sentences on building a cluster and on Raft read from an activity, in any language. */
import { truncateEnd } from '../../scene/text.ts';
import type {
  Activity,
  RaftActivityType,
  SettingView,
  SetupActivityType,
} from '../../worker/protocol.ts';
import { code, machine, type Mark, type Phrase, type StoryWords } from './story.ts';

export type SetupStory = Pick<StoryWords, SetupActivityType | RaftActivityType>;

export const actor = (text: string): Mark => ({ text, tone: 'who' });

/** The machine that it happens on; and the other one that it names. */
export const here = ({ things }: Activity): Mark => machine(things[0]?.name ?? '');
export const other = ({ facts }: Activity): Mark => machine(String(facts['other']));

/** A fact as a word, or as the key of a dictionary. */
export const fact = <T extends string = string>({ facts }: Activity, name: string): T =>
  String(facts[name] ?? '') as T;

/** The beginning of what a program has said: the console and the inspector have all of it. */
export const problemOf = (activity: Activity): Mark =>
  code(truncateEnd(fact(activity, 'problem'), 140, 1));

export const packagesOf = (activity: Activity, comma: string): Phrase =>
  fact(activity, 'names')
    .split(' ')
    .flatMap((name, i) => (i === 0 ? [code(name)] : [comma, code(name)]));

/** Those that have changed. */
export const settingsOf = ({ facts }: Activity) =>
  Object.entries(facts).map(([name, isOn]) => ({
    name: name as SettingView['name'],
    isOn: isOn === 1,
  }));

/** The kubelet has no configuration yet: before kubeadm has run, that is as it should be. */
export const isUnconfigured = (activity: Activity): boolean =>
  /config\.yaml: no such file/.test(fact(activity, 'problem'));

/** Too few members can be reached for anybody to win. */
export const isHopeless = ({ facts }: Activity): boolean =>
  Number(facts['reachable']) < Number(facts['quorum']);
