/** Requests of curl and wget that fail, or that a proxy answers with an error. */
import { diagnoseAddress } from '../../diagnosis/diagnose-address.ts';
import type { RequestOrigin } from '../../diagnosis/diagnosis.ts';
import { flagOf } from '../arguments.ts';
import { replaceSpan, type Word } from '../command-line.ts';
import type { CommandFinding, Invocation } from '../invocation.ts';
import { scopeOf } from '../kubectl-scope.ts';
import { only } from '../only.ts';

const noConnection =
  /^curl: \((6|7|28|52|56)\)|^wget: (bad address|can't connect|download timed out|unable to resolve)|\.\.\. failed: /m;
const errorStatus =
  /\b(404|50[234]):? (Not Found|Bad Gateway|Service|Gateway)|returned error: (404|50[234])|^HTTP\/\S+ (404|50[234])|^(404|50[234])$/m;
/** The exit statuses for a network failure, which `-s` and `-q` do not print. */
const networkStatuses = { curl: [6, 7, 28, 52, 56], wget: [4] };
const flagWithValue = {
  curl: /^(-[a-zA-Z]*[HomwdXuAbce]|--(header|output|max-time|connect-timeout|write-out|data.*|request|user|cacert|retry))$/,
  wget: /^(-[a-zA-Z]*[OTtUP]|--(header|timeout|tries))$/,
};

export async function checkRequest(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { last, line, world, isCorrected } = invocation;
  const isInNewPod = invocation.program === 'kubectl' && invocation.verb === 'run';
  const program = isInNewPod ? invocation.rest[0]?.text : invocation.program;
  // With these flags, the request does not go to the host in the address.
  if (
    (program !== 'curl' && program !== 'wget') ||
    isCorrected ||
    / (--resolve|--connect-to|--proxy|-x)\b/.test(line)
  )
    return undefined;
  if (/^curl: \(35\).*wrong version number/m.test(last.output))
    return { problem: { is: 'plainHttpPort' } };
  const isUnanswered =
    noConnection.test(last.output) || networkStatuses[program].includes(last.status);
  if (!isUnanswered && !errorStatus.test(last.output)) return undefined;
  const words = isInNewPod ? invocation.rest.slice(1) : invocation.words;
  const url = only(
    words.filter(
      ({ text }, index) =>
        !text.startsWith('-') && !flagWithValue[program].test(words[index - 1]?.text ?? ''),
    ),
  );
  const origin = isInNewPod ? originOfNewPod(invocation) : originOfShell(invocation);
  if (url === undefined || origin === undefined || words.some(({ text }) => /[$`]/.test(text)))
    return undefined;
  const address = url.text.includes('://') ? url.text : `http://${url.text}`;
  const { diagnosis, instead, isProxied } = await diagnoseAddress(world, address, {
    ...origin,
    hostHeader: hostHeaderIn(words),
  });
  if (diagnosis === undefined || !(isUnanswered || isProxied)) return undefined;
  const canReplace =
    instead !== undefined &&
    /^[\w:/.-]+$/.test(instead) &&
    (!isInNewPod || flagOf(invocation, 'rm'));
  return {
    problem: { is: 'diagnosis', diagnosis },
    corrected: canReplace ? replaceSpan(line, url, instead) : undefined,
    next: diagnosis.command,
    revealsState: true,
    isFinal: true,
  };
}

const hostHeaderIn = (words: readonly Word[]): string | undefined =>
  words
    .map(({ text }) => /^(?:-H|--header=)?host: *(\S+)$/i.exec(text)?.[1])
    .find((host) => host !== undefined);

function originOfShell({ shell, address }: Invocation): RequestOrigin | undefined {
  // Docker's containers have a network of their own, which the diagnosis does not follow.
  return shell.isContainer && shell.pod === undefined
    ? undefined
    : { machine: address.machine, pod: shell.pod };
}

function originOfNewPod(invocation: Invocation): RequestOrigin | undefined {
  const scope = scopeOf(invocation);
  const [name] = invocation.args;
  return (
    scope &&
    name && { cluster: scope.clusterName, pod: { name: name.text, namespace: scope.namespace } }
  );
}
