/** Finds the deleted objects that the current step needs. In doubt it reports nothing. */
import { actionText, type LessonModule, type Solutions } from './course.ts';
import type { DeletedObject, LessonView, Step } from './lesson.ts';
import type { Block, Span } from './words.ts';

/** @param solutions they show whether deleting or creating an object is a step's task. */
export function missingObjects(
  { step: current, deleted = [] }: LessonView,
  { lesson, words }: LessonModule,
  solutions: Solutions,
): readonly DeletedObject[] {
  const index = lesson.steps.findIndex(({ id }) => id === current);
  const step = lesson.steps[index];
  if (step === undefined || step.goals.length === 0) return [];
  const solutionOf = ({ id }: Step): string[] =>
    solutions.flatMap((solution) => (solution[id] ?? []).map(actionText));
  const commandsOf = (each: Step): string[] => {
    const { task = [], done = [] } = words.en.steps[each.id] ?? {};
    return [...solutionOf(each), ...codeIn([...task, ...done])];
  };
  const conditions = JSON.stringify([step.goals, step.predict?.done, step.subject?.diagram?.of]);
  const uses = [conditions, ...codeIn(words.en.steps[step.id]?.task ?? []), ...solutionOf(step)];
  return deleted.filter((object) => {
    const since = lesson.steps.slice(
      lesson.steps.findIndex(({ id }) => id === object.step),
      index + 1,
    );
    const intended = [...since.flatMap(commandsOf), ...since.slice(1).flatMap(setupOf)];
    const mustGo = step.goals.some(({ error }) => error?.kind === object.kind);
    if (mustGo || intended.some((text) => mayDelete(text, object))) return false;
    return uses.some((text) => hasWord(text, object.name) && hasKind(text, object.kind));
  });
}

const setupOf = ({ setup }: Step): string[] => (setup?.run ?? []).map(actionText);

function codeIn(blocks: readonly Block[]): string[] {
  const ofSpan = (span: Span): string[] =>
    typeof span !== 'string' && 'code' in span ? [span.code] : [];
  return blocks.flatMap((block) => {
    if ('command' in block) return [block.command];
    if ('listing' in block) return [block.listing];
    if ('list' in block) return block.list.flat().flatMap(ofSpan);
    return 'text' in block ? block.text.flatMap(ofSpan) : [];
  });
}

/** Matches the commands that delete objects without naming their kind. */
const deletesAnyKind =
  /\b(helm (uninstall|delete|upgrade|rollback)|kubeadm reset|minikube (delete|node delete|addons disable)|DELETE)\b|--prune|\b(replace|apply)\b.*--force|\bdelete\b.* (-[fk]|--filename|all|ns|namespaces?)\b/;
/** Matches a selector, or a name that is filled in later. */
const anyName = / (-l|--selector|--field-selector|--all)|[{$]|xargs/;

const mayDelete = (script: string, { kind, name }: DeletedObject): boolean =>
  script.split(/[;\n]|&&/).some((command) => {
    if (deletesAnyKind.test(command) || (kind === 'Pod' && hasWord(command, 'drain'))) return true;
    if (!/\bdelete\b/i.test(command)) return false;
    return hasWord(command, name) || (hasKind(command, kind) && anyName.test(command));
  });

/** Whether a text has a whole name. `notes.yaml` does not name `notes`. */
const hasWord = (text: string, word: string): boolean => text.split(/[^\w.-]+/).includes(word);

/** The words besides its name by which commands, manifests and goals refer to a kind. */
const aliases: Readonly<Record<string, string>> = {
  ConfigMap: 'cm|configmap\\w+',
  CronJob: 'cj',
  DaemonSet: 'ds',
  Deployment: 'deploy',
  HorizontalPodAutoscaler: 'hpa',
  Ingress: 'ing',
  Namespace: 'ns|n',
  NetworkPolicy: 'netpol|networkpolicies',
  PersistentVolume: 'pv',
  PersistentVolumeClaim: 'pvc',
  Pod: 'po|exec|logs',
  PodDisruptionBudget: 'pdb',
  ReplicaSet: 'rs',
  Secret: 'secret\\w+',
  Service: 'svc|curl|wget|nslookup',
  ServiceAccount: 'sa|token',
  StatefulSet: 'sts',
  StorageClass: 'sc',
};

function hasKind(text: string, kind: string): boolean {
  const name = kind.replaceAll(/\W/g, '');
  const others = Object.hasOwn(aliases, kind) ? aliases[kind] : name;
  return new RegExp(`\\b(${name}(e?s)?|${others})\\b`, 'i').test(text);
}
