/** The narration in English: one sentence for each type of activity. */
import type { Activity, Reason } from '../../../worker/protocol.ts';
import { reasonText } from '../reasons.ts';
import { setupSentences } from './setup-narration.ts';
import {
  SCRIPTED_FAULT_USER,
  type StyledText,
  type Phrase,
  type Piece,
  type Sentence,
  type NarrationSentences,
  code,
  effectOf,
  hasMoreMachines,
  isCountExplained,
  label,
  labels,
  machine,
  machinesOf,
  objectName,
  programOf,
  reason,
  say,
  shortName,
  countByMachine,
  withProgramReasons,
} from '../phrases.ts';
import { whyUnschedulable } from '../unschedulable.ts';
import { messages as programs } from './acting-program.ts';

const isYou = ({ by }: Activity): boolean => by === 'kubernetes-admin';

function who(activity: Activity): Phrase {
  if (activity.program) return [{ text: programs.programName(activity.program), tone: 'who' }];
  if (activity.isAutomatic) return [{ text: 'Kubarium’s setup', tone: 'who' }];
  if (isYou(activity)) return [{ text: 'You', tone: 'who' }];
  if (activity.by === SCRIPTED_FAULT_USER) return [{ text: 'A simulated fault', tone: 'who' }];
  if (activity.by === 'provider') return [{ text: 'The provider', tone: 'who' }];
  const program: StyledText = { text: programOf(activity.by), tone: 'who' };
  if (program.text !== 'kubelet') return [program];
  const machines = machinesOf(activity);
  const [first = ''] = machines;
  return machines.length > 1
    ? [{ text: 'The kubelets', tone: 'who' }]
    : say`${{ text: 'The kubelet', tone: 'who' }} on ${machine(first)}`;
}

/** Whether the actor is plural. */
const areKubelets = (activity: Activity): boolean =>
  programOf(activity.by) === 'kubelet' && machinesOf(activity).length > 1;

function list(pieces: readonly Piece[]): Phrase {
  if (pieces.length > 3) return [`${pieces.length} nodes`];
  return pieces.flatMap((piece, i) => {
    if (i === 0) return [piece];
    return [i === pieces.length - 1 ? ' and ' : ', ', piece];
  });
}

const places = (activity: Activity): Phrase =>
  hasMoreMachines(activity) ? ['several nodes'] : list(machinesOf(activity).map(machine));

const plural = (kind: string): string => `${kind.replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
const count = (n: number, word: string): string => `${n} ${n === 1 ? word : `${word}s`}`;

/** `the Pod …k7fxd`, `3 Pods`. */
function what({ things, count: many }: Activity): Phrase {
  const [first] = things;
  if (first === undefined) return ['an object'];
  if (many > 1) return [{ text: `${many} ${plural(first.kind)}`, tone: 'thing' }];
  return first.kind === 'Node' ? [objectName(first)] : say`the ${first.kind} ${objectName(first)}`;
}

const machines = (activity: Activity): Phrase =>
  activity.count > 1 ? [`${activity.count} machines`] : say`the machine ${what(activity)}`;

const disk = ({ facts: { claim, size, zone } }: Activity): Phrase =>
  claim ? say`the disk of the claim ${code(claim)}` : [`a disk of ${size} in ${zone}`];

const it = ({ count: many }: Activity): string => (many > 1 ? 'they' : 'it');
const its = ({ count: many }: Activity): string => (many > 1 ? 'their' : 'its');
const are = ({ count: many }: Activity): string => (many > 1 ? 'are' : 'is');
const have = ({ count: many }: Activity): string => (many > 1 ? 'have' : 'has');
const none = (n: unknown): string => (n === 0 ? 'none' : String(n));

const time = (seconds: unknown): string =>
  Number(seconds) >= 120
    ? count(Math.round(Number(seconds) / 60), 'minute')
    : count(Number(seconds), 'second');

/** Says which Pods a NoExecute taint evicts and when, and which ones tolerate it. */
function evictionOutlook({ facts, isCutShort, count: nodes }: Activity): string {
  if (isCutShort) return 'the countdown to the eviction has since stopped';
  if (nodes > 1) return 'their Pods stay only as long as they tolerate it';
  const [leaving, staying] = [Number(facts['leaving']), Number(facts['staying'])];
  const [first, last] = [Number(facts['seconds']), Number(facts['lastSeconds'])];
  const pods = (n: number): string => count(n, facts['isSystem'] === 1 ? 'system Pod' : 'Pod');
  const stay = staying === 1 ? 'tolerates it and stays' : 'tolerate it and stay';
  const exception = `${pods(staying)} ${stay}`;
  if (leaving === 0) {
    return staying === 0 ? 'it has no Pods to evict' : `${exception}, with no time limit`;
  }
  const when = first === 0 ? 'now' : `in ${time(first)}`;
  const isHealth = String(facts['taint']).startsWith('node.kubernetes.io/');
  const unless = isHealth ? ' unless the node recovers' : ' unless the taint is removed';
  const eviction =
    first === last
      ? `${pods(leaving)} will be evicted ${when}${first === 0 ? '' : unless}`
      : `${pods(leaving)} will be evicted, the first ${when}`;
  return staying === 0 ? eviction : `${eviction}; ${exception}`;
}

/** The reasons that need other words if a sentence has several objects. */
const sharedReasons: Partial<Record<Reason[0], string>> = {
  'its owner {} {} is gone': 'their owner was deleted',
  'its owner {} {} waits for its end': 'their owner is waiting for their deletion',
  'its dependents are gone': 'their dependents are gone',
  'its dependents are on their own': 'their dependents are orphaned',
  '{} ended {} s ago': 'they have finished, and their time to live is over',
  '{} is being deleted and {} is out of service': 'their node is out of service',
  'the node of {} is no more': 'their node no longer exists',
  'no sign of life from {} for {} s': 'their heartbeats have stopped',
  '{} has no Pod of {}': 'each eligible node needs a Pod of the DaemonSet',
};

function because(activity: Activity): Pick<Sentence, 'why'> {
  const { because: given, hasMixedReasons } = activity;
  if (given === undefined || isYou(activity)) return {};
  const shared = activity.count > 1 ? sharedReasons[given[0]] : undefined;
  return reason(shared ?? (!hasMixedReasons && reasonText(given, 'en')));
}

/** The cluster autoscaler's reason says more than the effect of its taint or cordon does. */
const autoscalersReason = (activity: Activity): Pick<Sentence, 'why'> =>
  activity.by.endsWith('cluster-autoscaler') ? because(activity) : {};

/** Compares a ReplicaSet's desired and actual number of Pods. */
function counted(activity: Activity): Pick<Sentence, 'why'> {
  const { owner, wanted = 0, had } = activity.facts;
  const actual = isCountExplained(activity) ? ` and had ${none(had)}` : '';
  return { why: say`${code(shortName(owner))} needs ${wanted}${actual}` };
}

const sentences: NarrationSentences = {
  ...setupSentences,
  created: (activity) => {
    const { facts, things } = activity;
    const sentence = say`${who(activity)} created ${what(activity)}`;
    const kind = things[0]?.kind;
    if (facts['had'] !== undefined) return { what: sentence, ...counted(activity) };
    if (kind === 'ReplicaSet' && facts['owner'] !== undefined) {
      const owner = code(shortName(facts['owner']));
      return { what: sentence, why: say`this Pod template of ${owner} had no ReplicaSet yet` };
    }
    if (facts['labels'] !== undefined) {
      const pods = say`all Pods with ${labels(facts['labels'], ', ')}`;
      const why = facts['isHeadless']
        ? say`it is headless, so its DNS name lists the addresses of ${pods}`
        : say`it gives one address to ${pods}`;
      return { what: sentence, why };
    }
    if (facts['wanted'] !== undefined && facts['images'] !== undefined && isYou(activity)) {
      const pods = count(Number(facts['wanted']), 'Pod');
      return {
        what: sentence,
        why: say`it asks for ${pods} with the image ${code(facts['images'])}`,
      };
    }
    if (kind === 'Pod' && isYou(activity)) {
      return {
        what: sentence,
        why: say`${activity.count > 1 ? 'they use' : 'it uses'} the image ${code(facts['images'])}`,
      };
    }
    return { what: sentence, ...because(activity) };
  },
  'webhook-called': ({ facts: { webhook, outcome, message, kind = '', name } }) => {
    const hook: Piece = { text: String(webhook), tone: 'who' };
    const target = say`the ${kind} ${code(shortName(name))}`;
    if (outcome === 'changed') return { what: say`The webhook ${hook} changed ${target}` };
    if (outcome === 'refused')
      return {
        what: say`The webhook ${hook} refused a request for ${target}`,
        ...reason(message !== '' && [code(message)]),
      };
    return {
      what: say`The API server’s call to the webhook ${hook} failed for ${target}`,
      why:
        outcome === 'ignored'
          ? say`its failurePolicy is ${code('Ignore')}, so the request continues`
          : say`its failurePolicy is ${code('Fail')}, so the request is refused`,
    };
  },
  propagated: (activity) => {
    const { kind, name, clusters } = activity.facts;
    return {
      what: say`${who(activity)} assigned the ${kind ?? ''} ${code(shortName(name))} to ${code(clusters)}`,
    };
  },
  'member-lost': (activity) => ({
    what: say`${who(activity)} marked ${what(activity)} as not ready`,
    why: ['its API server fails the health checks'],
  }),
  'member-ready': (activity) => ({
    what: say`${who(activity)} marked ${what(activity)} as ready`,
  }),
  changed: (activity) => ({
    what: say`${who(activity)} changed ${what(activity)}`,
    ...because(activity),
  }),
  stopping: (activity) => {
    const { grace, had, isEviction } = activity.facts;
    const sentence = say`${who(activity)} ${isEviction ? 'evicted' : 'deleted'} ${what(activity)}`;
    if (grace)
      return {
        what: sentence,
        why: say`${it(activity)} ${have(activity)} up to ${time(grace)} to shut down`,
      };
    return { what: sentence, ...(had === undefined ? because(activity) : counted(activity)) };
  },
  'grace-shortened': (activity) => ({
    what: say`${who(activity)} shortened the grace period of ${what(activity)} to ${time(activity.facts['grace'])}`,
  }),
  deleted: (activity) => ({
    what: activity.facts['wasTerminating']
      ? say`${who(activity)} finished deleting ${what(activity)}`
      : say`${who(activity)} deleted ${what(activity)}`,
    ...(programOf(activity.by) === 'kubelet'
      ? { why: [`${its(activity)} containers have stopped`] }
      : because(activity)),
  }),

  scaled: (activity) => {
    const { wanted, had, owner } = activity.facts;
    const replicas = count(Number(wanted), 'replica');
    const sentence = say`${who(activity)} scaled ${what(activity)} from ${had ?? 0} to ${replicas}`;
    if (activity.because?.[0] === '{}: {}' && activity.because[2])
      return { what: sentence, why: say`it reports ${code(activity.because[2])}` };
    if (activity.facts['isExchange'] !== undefined) {
      const name = code(shortName(owner));
      return {
        what: sentence,
        why: say`${name} is replacing its old Pods with new ones`,
      };
    }
    return { what: sentence };
  },
  renewed: (activity) => ({
    what: say`${who(activity)} changed the image of ${what(activity)}`,
    why: say`${code(activity.facts['images'])} instead of ${code(activity.facts['before'])}`,
  }),
  complete: (activity) => ({
    what: say`${who(activity)} reported ${what(activity)} complete`,
    why: say`${activity.facts['wanted'] ?? 0} of ${activity.facts['wanted'] ?? 0} Pods are ready`,
  }),

  relabelled: (activity) => {
    const { before = '', after = '' } = activity.facts;
    if (before === '')
      return { what: say`${who(activity)} added the label ${label(after)} to ${what(activity)}` };
    if (after === '')
      return {
        what: say`${who(activity)} removed the label ${label(before)} from ${what(activity)}`,
      };
    return {
      what: say`${who(activity)} changed a label of ${what(activity)}`,
      why: say`${label(after)} instead of ${label(before)}`,
    };
  },
  released: (activity) => ({
    what: say`${who(activity)} released ${what(activity)}`,
    ...(activity.facts['label']
      ? {
          why: say`${it(activity)} no longer ${have(activity)} the label ${label(activity.facts['label'])}`,
        }
      : programOf(activity.by) === 'generic-garbage-collector'
        ? { why: say`${its(activity)} owner is deleted, and ${it(activity)} ${are(activity)} kept` }
        : because(activity)),
  }),
  adopted: (activity) => ({
    what: say`${who(activity)} adopted ${what(activity)}`,
    why: say`${its(activity)} labels match the selector, and ${it(activity)} had no owner`,
  }),
  placed: (activity) => {
    const spread = countByMachine(activity);
    const [[node] = ['']] = spread;
    if (activity.count === 1) {
      const feasible = Number(activity.facts['feasible']);
      return {
        what: say`${who(activity)} assigned ${what(activity)} to ${machine(node)}`,
        ...reason(
          feasible > 1
            ? 'that node had the best score'
            : feasible === 1 && 'it was the only feasible node',
        ),
      };
    }
    const shares = spread.map(([name, n]) => say`${n} on ${machine(name)}`);
    const isKnown = activity.count === activity.things.length && spread.length < 4;
    const why = shares.flatMap((share, i) => (i === 0 ? share : [', ', ...share]));
    return {
      what: say`${who(activity)} assigned ${what(activity)} to nodes`,
      ...(isKnown ? { why } : {}),
    };
  },
  unplaced: (activity) => ({
    what: say`${who(activity)} found no node for ${what(activity)}`,
    why: [
      whyUnschedulable(String(activity.facts['message']), 'en') ?? code(activity.facts['message']),
    ],
  }),
  ready: (activity) => ({
    what: say`${who(activity)} reported ${what(activity)} ready`,
    why: [`all ${its(activity)} containers are ready`],
  }),
  unready: (activity) => ({
    what: say`${who(activity)} reported ${what(activity)} not ready`,
    why: [
      activity.facts['why'] === 'probe'
        ? 'a readiness probe failed'
        : 'at least one container is not ready',
    ],
  }),
  finished: (activity) => ({
    what: say`All containers of ${what(activity)} completed successfully`,
  }),

  joined: (activity) => ({
    what: say`${who(activity)} added ${what(activity)} to the endpoints of the Service ${code(activity.facts['service'])}`,
    why: say`${it(activity)} ${are(activity)} ready and ${have(activity)} the label ${label(activity.facts['label'])}`,
  }),
  left: (activity) => {
    const reasons: Readonly<Record<string, Phrase>> = {
      stopping: say`${it(activity)} ${are(activity)} terminating`,
      label: say`the Service selects the label ${label(activity.facts['label'])}`,
      unready: say`${it(activity)} ${are(activity)} not ready`,
    };
    const why = reasons[activity.facts['why'] ?? ''];
    const service = code(activity.facts['service']);
    return {
      what: say`${who(activity)} removed ${what(activity)} from the endpoints of the Service ${service}`,
      ...(why === undefined ? {} : { why }),
    };
  },

  grounded: (activity) => {
    const { address, attempt, isHost } = activity.facts;
    if (isHost) {
      return {
        what: say`${who(activity)} started the pause container of ${what(activity)}`,
        why: [`${it(activity)} ${are(activity)} in the node’s own network`],
      };
    }
    if (activity.count > 1) {
      return {
        what: say`${who(activity)} started a pause container for each of ${activity.count} Pods`,
        why: ['it holds the Pod’s IP address'],
      };
    }
    return Number(attempt) > 0
      ? {
          what: say`${who(activity)} started a new pause container for ${what(activity)}`,
          why: say`the Pod has a new IP address, ${code(address)}`,
        }
      : {
          what: say`${who(activity)} started the pause container of ${what(activity)}`,
          why: say`it holds the Pod’s IP address, ${code(address)}`,
        };
  },
  pulling: (activity) => ({
    what: say`${who(activity)} ${activity.isCutShort ? 'could not finish' : areKubelets(activity) ? 'are' : 'is'} pulling the image ${code(activity.facts['image'])}, ${activity.facts['megabytes'] ?? 0} MB`,
    why: say`${places(activity)} ${activity.count > 1 ? 'do' : 'does'} not have it yet`,
  }),
  unpullable: (activity) => ({
    what: say`${who(activity)} could not pull the image ${code(activity.facts['image'])}`,
    why: ['it will retry, and wait longer after each failure'],
  }),
  started: (activity) => {
    const { container, attempt, policy } = activity.facts;
    if (Number(attempt) > 0) {
      return {
        what: say`${who(activity)} restarted the container ${code(container)} of ${what(activity)}`,
        why:
          activity.facts['why'] === 'image'
            ? ['it has a new image']
            : policy === 'rule'
              ? say`an exit code matched ${code('restartPolicyRules')}`
              : say`its restartPolicy is ${code(policy)}`,
      };
    }
    return activity.count > 1 && activity.facts['isOnly']
      ? { what: say`${who(activity)} started the containers of ${what(activity)}` }
      : {
          what: say`${who(activity)} started the container ${code(container)} in ${what(activity)}`,
        };
  },
  ended: (activity) => {
    const { container, exitCode } = activity.facts;
    return {
      what: say`The container ${code(container)} of ${what(activity)} exited`,
      why: say`exit code ${exitCode ?? 0}, ${activity.facts['reason'] === 'OOMKilled' ? 'because it ran out of memory (OOMKilled)' : exitCode === 0 ? 'which means success' : 'which means an error'}`,
    };
  },
  'backing-off': (activity) => ({
    what: say`${who(activity)} ${activity.isCutShort ? 'planned to wait' : areKubelets(activity) ? 'wait' : 'waits'} ${time(activity.facts['seconds'])} before restarting ${code(activity.facts['container'])}`,
    why: [
      activity.isCutShort
        ? 'this back-off ended early'
        : 'this back-off doubles after each exit, up to 5 minutes',
    ],
  }),
  halted: (activity) => {
    const container = code(activity.facts['container']);
    return {
      what: say`${who(activity)} stopped the container ${container} of ${what(activity)}`,
      ...reason(
        {
          pause: 'the Pod lost its network when its pause container stopped',
          image: 'its image was changed',
          liveness: 'its liveness probe failed',
          startup: 'its startup probe failed',
        }[activity.facts['why'] ?? ''],
      ),
    };
  },

  silent: (activity) => ({
    what: say`${who(activity)} ${activity.isCutShort ? 'missed' : 'is missing'} a heartbeat from ${what(activity)}`,
    why: activity.isCutShort
      ? ['the countdown to NotReady has since stopped']
      : say`the last one came ${time(activity.facts['seconds'])} ago. After ${activity.facts['grace'] ?? 0} seconds the node is marked NotReady`,
  }),
  lost: (activity) => ({
    what: say`${who(activity)} marked ${what(activity)} NotReady`,
    ...because(activity),
  }),
  strayed: (activity) => ({
    what: say`${who(activity)} marked ${what(activity)} not ready`,
    why: say`the kubelet on ${places(activity)} no longer reports ${its(activity)} status`,
  }),
  tainted: (activity) => ({
    what: say`${who(activity)} added a ${effectOf(activity)} taint to ${what(activity)}`,
    why: [
      effectOf(activity) === 'NoSchedule'
        ? 'only Pods that tolerate it can be scheduled there'
        : 'the scheduler prefers other nodes',
    ],
    ...autoscalersReason(activity),
  }),
  evicting: (activity) => ({
    what: say`${who(activity)} added a NoExecute taint to ${what(activity)}`,
    why: [evictionOutlook(activity)],
  }),
  evicted: (activity) => ({
    what: activity.facts['isRejected']
      ? say`${who(activity)} rejected ${what(activity)}`
      : say`${who(activity)} evicted ${what(activity)} from ${places(activity)}`,
    why: [
      {
        memory: 'the node is under memory pressure',
        disk: 'the node is under disk pressure',
        limit: `${it(activity)} exceeded a storage limit`,
      }[activity.facts['cause'] ?? ''] ??
        `${it(activity)} cannot tolerate the node’s taint any longer`,
    ],
  }),
  untainted: (activity) => ({
    what: say`${who(activity)} removed the taints from ${what(activity)}`,
    ...reason(activity.facts['isSchedulable'] === 1 && 'Pods can be scheduled there again'),
  }),
  returned: (activity) => ({
    what: say`${who(activity)} reported ${activity.count > 1 ? what(activity) : 'the node'} Ready`,
  }),
  cordoned: (activity) => ({
    what: say`${who(activity)} cordoned ${what(activity)}`,
    why: ['no new Pods are scheduled there'],
    ...autoscalersReason(activity),
  }),
  uncordoned: (activity) => ({
    what: say`${who(activity)} uncordoned ${what(activity)}`,
    ...reason(activity.facts['isSchedulable'] === 1 && 'Pods can be scheduled there again'),
  }),

  'powered-off': (activity) => {
    const pods = Number(activity.facts['pods']);
    const why = say`it was running ${pods} of your Pods. The control plane has not noticed yet`;
    return {
      what: say`${who(activity)} powered off ${what(activity)}`,
      ...(pods === 0 ? {} : { why }),
    };
  },
  'helm-release': (activity) => {
    const { name, version = '', status, action = '' } = activity.facts;
    const done = { upgrade: 'upgraded', rollback: 'rolled back' }[action] ?? `${action}ed`;
    return {
      what: say`${who(activity)} ${status === 'failed' ? 'could not deploy' : done} the Helm release ${code(name)}`,
      ...(action === 'uninstall'
        ? {}
        : { why: say`revision ${version} has the status ${code(status)}` }),
    };
  },
  'shut-down': (activity) => ({
    what: say`${who(activity)} stopped ${what(activity)}`,
    why: ['its disk keeps the cluster’s objects'],
  }),
  erased: (activity) => ({
    what: say`${who(activity)} deleted ${what(activity)}`,
    why: ['the cluster is gone with its disk'],
  }),
  'machine-created': (activity) => ({
    what: say`${who(activity)} created ${machines(activity)}`,
    why: [`${it(activity)} will boot and join the cluster`],
  }),
  'machine-deleted': (activity) => ({ what: say`${who(activity)} deleted ${machines(activity)}` }),
  'disk-created': (activity) => ({
    what: say`${who(activity)} created ${disk(activity)}`,
    why: ['only nodes of that zone can use it'],
  }),
  'disk-attached': (activity) => ({
    what: say`${who(activity)} attached ${disk(activity)} to ${machine(String(activity.facts['machine']))}`,
  }),
  'disk-detached': (activity) => ({
    what: say`${who(activity)} detached ${disk(activity)} from ${machine(String(activity.facts['machine']))}`,
    why: ['it keeps its data'],
  }),
  'disk-resized': (activity) => ({
    what: say`${who(activity)} enlarged ${disk(activity)} to ${String(activity.facts['size'])}`,
  }),
  'disk-deleted': (activity) => ({
    what: say`${who(activity)} deleted ${disk(activity)}`,
    why: ['its data is gone'],
  }),
  'powered-on': (activity) => ({
    what: say`${who(activity)} powered on ${what(activity)}`,
    ...reason(!activity.isCutShort && `${it(activity)} ${are(activity)} booting`),
  }),
  'zone-powered-off': (activity) => ({
    what: say`${who(activity)} powered off the zone ${String(activity.facts['zone'])}`,
    why: say`its ${Number(activity.facts['nodes'])} hollow nodes had ${Number(activity.facts['pods'])} of your Pods. The control plane has not noticed yet`,
  }),
  'zone-powered-on': (activity) => ({
    what: say`${who(activity)} powered on the zone ${String(activity.facts['zone'])}`,
    why: say`its ${Number(activity.facts['nodes'])} hollow nodes are starting`,
  }),
  booted: (activity) => ({
    what:
      activity.count > 1
        ? say`${what(activity)} have booted`
        : say`${what(activity)} has booted${activity.facts['isBare'] ? '' : ' and is starting its kubelet'}`,
  }),
  'cable-cut': (activity) => ({
    what: say`${who(activity)} cut the cable of ${what(activity)}`,
    why: ['it keeps running, but other machines cannot reach it'],
  }),
  'cable-mended': (activity) => ({
    what: say`${who(activity)} reconnected the cable of ${what(activity)}`,
  }),
  'process-killed': (activity) => {
    const { component, pid } = activity.facts;
    const name = component === '' ? `process ${pid}` : component;
    return { what: say`${who(activity)} killed ${code(name)} on ${what(activity)}` };
  },
  'container-killed': (activity) => ({
    what: say`${who(activity)} killed the container ${code(activity.facts['container'])} of ${what(activity)}`,
  }),
  'pause-killed': (activity) => ({
    what: say`${who(activity)} killed the pause container of ${what(activity)}`,
    why: ['it held the Pod’s IP address'],
  }),
  'component-held': (activity) => ({
    what: say`${who(activity)} held ${code(activity.facts['component'])}`,
    why: ['it still watches, but takes nothing from its work queue'],
  }),
  'component-stepped': (activity) => ({
    what: say`${who(activity)} let ${code(activity.facts['component'])} take one item`,
  }),
  'component-released': (activity) => ({
    what:
      activity.facts['component'] === 'all'
        ? say`${who(activity)} released all components`
        : say`${who(activity)} released ${code(activity.facts['component'])}`,
  }),
  'unit-stopped': (activity) => ({
    what: say`${who(activity)} stopped ${code(activity.facts['unit'])} on ${what(activity)}`,
  }),
  'visitor-rate': (activity) => {
    const { rate, before } = activity.facts;
    if (rate === 0) return { what: say`Visitors stopped sending requests to ${what(activity)}` };
    const verb = before === 0 ? 'started sending' : 'now send';
    return {
      what: say`Visitors ${verb} ${count(Number(rate), 'request')} a second to ${what(activity)}`,
    };
  },
  'requests-failing': (activity) => ({
    what: say`Requests to ${what(activity)} started to fail`,
  }),
  'requests-recovered': (activity) => {
    const { failures, total = failures, scope, seconds } = activity.facts;
    const period =
      scope === 'step' ? ' in this step' : scope === 'incident' ? ' since you took over' : '';
    // The sentence can stay in view in the next step, so it names the step only where it must.
    const own = `${Number(failures)} failed`;
    const count =
      total === failures
        ? own + (scope === 'incident' ? period : '')
        : `${own} (${Number(total)}${period || ' in total'})`;
    return {
      what: say`Requests to ${what(activity)} succeed again`,
      why:
        failures === 0
          ? say`none failed in the last ${time(seconds)}`
          : say`${count}, and none in the last ${time(seconds)}`,
    };
  },
  visited: (activity) => {
    const sentence = say`${who(activity)} opened ${code(activity.facts['url'])} in the browser`;
    if (activity.facts['problem'] !== undefined)
      return { what: sentence, why: ['the page did not load'] };
    const node = activity.things[0]?.node;
    if (node === undefined) return { what: sentence };
    return { what: sentence, why: say`${what(activity)} on ${machine(node)} answered` };
  },
  'unit-started': (activity) => ({
    what: say`${who(activity)} started ${code(activity.facts['unit'])} on ${what(activity)}`,
  }),
};

export const messages: NarrationSentences = withProgramReasons(sentences, because);
