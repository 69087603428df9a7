/** Explains a stuck object, and suggests a command to try next. */
import type { StuckObject } from '../../../worker/protocol.ts';
import { withContext } from '../../state/subject.ts';
import type { Suggestion } from './suggestions.ts';
import type { LessonMessages } from '../../locales/en/lesson.ts';

const isImageLacking = ({ message }: StuckObject): boolean =>
  message.includes('Kubarium does not have this image');

/**
 * Returns the suggestions for free play, which add a stand-in for an image that cannot be pulled.
 * If the name may be misspelled, the stand-in comes second.
 */
export function suggestionsWithStandIn(
  stuck: StuckObject,
  words: LessonMessages,
  isMinikube = false,
): readonly Suggestion[] {
  if (isMinikube && stuck.kind === 'Service' && stuck.reason === 'NoAddress') {
    const { name, namespace } = stuck;
    const where = namespace === 'default' ? '' : ` -n ${namespace}`;
    return [{ text: words.stuckTunnel(name), command: `minikube service ${name}${where}` }];
  }
  const first = suggestionForStuck(stuck, words);
  const { standInCommand: command } = stuck;
  if (command === undefined) return [first];
  return isImageLacking(stuck)
    ? [{ text: words.stuckStandIn(first.text), command }]
    : [first, { text: words.stuckStandInIfRight, command }];
}

export function suggestionForStuck(stuck: StuckObject, words: LessonMessages): Suggestion {
  const { text, command = '' } = explain(stuck, words);
  const { cluster } = stuck;
  return { text: cluster ? `[${cluster}] ${text}` : text, command: withContext(command, cluster) };
}

function explain(stuck: StuckObject, words: LessonMessages): Suggestion {
  const { kind, name, namespace, reason, message } = stuck;
  const where = namespace === 'default' || namespace === '' ? '' : ` -n ${namespace}`;
  const describe = `kubectl describe ${kind.toLowerCase()} ${name}${where}`;
  // A bare name is read as a word: "oops cannot start".
  const subject = `${kind} ${name}`;
  if (reason === 'Finalizers')
    return { text: words.stuckDeleted(subject, message), command: describe };
  if (kind === 'PersistentVolumeClaim') {
    return { text: words.stuckClaim(name), command: `kubectl describe pvc ${name}${where}` };
  }
  switch (reason) {
    case 'ErrImagePull':
    case 'ImagePullBackOff':
    case 'InvalidImageName':
    case 'ErrImageNeverPull':
      return {
        text: isImageLacking(stuck) ? words.stuckImageLacking(subject) : words.stuckImage(subject),
        command: describe,
      };
    case 'CrashLoopBackOff':
      return {
        text: words.stuckCrash(subject),
        command: `kubectl logs ${name}${where} --previous`,
      };
    case 'CreateContainerConfigError':
      return { text: words.stuckConfig(subject, message), command: describe };
    case 'FailedMount':
      return { text: words.stuckVolume(subject, message.replace(/^.* : /, '')), command: describe };
    case 'Unhealthy':
      return { text: words.stuckProbe(subject), command: describe };
    case 'FailedCreate':
      return {
        text: words.stuckRefused(subject),
        command: `kubectl events --types=Warning${where}`,
      };
    case 'NoAddress':
      return kind === 'Ingress'
        ? { text: words.stuckIngress(name), command: 'kubectl get ingressclasses' }
        : { text: words.stuckBalancer(name), command: `kubectl get service ${name}${where}` };
    case 'Unschedulable':
      return {
        text: words.stuckNode(subject, message.replace(/\.( preemption: .*)?$/s, '')),
        command: describe,
      };
    case 'NoPods':
      return {
        text: words.stuckService(name, message),
        command: `kubectl get pods --show-labels${where}`,
      };
    default:
      return { text: words.stuckOther(subject, message || reason), command: describe };
  }
}
