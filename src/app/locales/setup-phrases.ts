/** Language-independent helpers for the sentences about cluster setup and Raft. */
import { truncateEnd } from '../../scene/text.ts';
import type {
  Activity,
  RaftActivityType,
  SettingView,
  SetupActivityType,
} from '../../worker/protocol.ts';
import { code, machine, type StyledText, type Phrase, type NarrationSentences } from './phrases.ts';

export type SetupSentences = Pick<NarrationSentences, SetupActivityType | RaftActivityType>;

export const actor = (text: string): StyledText => ({ text, tone: 'who' });

/** The machine where an activity happens, and the other machine that it names. */
export const activityMachine = ({ things }: Activity): StyledText => machine(things[0]?.name ?? '');
export const otherMachine = ({ facts }: Activity): StyledText => machine(String(facts['other']));

/** Returns one of an activity's facts, as text or as a dictionary key. */
export const fact = <T extends string = string>({ facts }: Activity, name: string): T =>
  String(facts[name] ?? '') as T;

/** Returns the start of a program's error. The console and the inspector have all of it. */
export const errorTextOf = (activity: Activity): StyledText =>
  code(truncateEnd(fact(activity, 'problem'), 140, 1));

export const packagesOf = (activity: Activity, comma: string): Phrase =>
  fact(activity, 'names')
    .split(' ')
    .flatMap((name, i) => (i === 0 ? [code(name)] : [comma, code(name)]));

/** Returns the settings that changed. */
export const settingsOf = ({ facts }: Activity) =>
  Object.entries(facts).map(([name, isOn]) => ({
    name: name as SettingView['name'],
    isOn: isOn === 1,
  }));

/** Whether the kubelet failed for lack of configuration, which is normal before kubeadm has run. */
export const isUnconfigured = (activity: Activity): boolean =>
  /config\.yaml: no such file/.test(fact(activity, 'problem'));

/** Whether too few members are reachable for any to win an election. */
export const lacksQuorum = ({ facts }: Activity): boolean =>
  Number(facts['reachable']) < Number(facts['quorum']);
