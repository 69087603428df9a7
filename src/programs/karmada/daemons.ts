/**
 * karmada-controller-manager and karmada-scheduler. Upstream: karmada cmd/controller-manager,
 * cmd/scheduler.
 *
 * Simplified (Federation): Karmada's controller manager and scheduler are systemd services, not Pods,
 * and have no leader election. Members join only in Push mode.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import { type Daemon, endOnSignal, type Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import {
  clientFromFlags,
  collectionPath,
  commandFailed,
  EventRecorder,
  exitingDaemon,
  isOk,
  klog,
  type Resource,
  resources,
} from '../../k8s/client/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import {
  listConfigFields,
  type SettingsDeclaration,
  settingsOfFields,
  settingType,
} from '../../lib/settings.ts';
import {
  type Binding,
  bindings,
  clusterBindings,
  clusterOverrides,
  clusterPolicies,
  clusters,
  karmadaVersion,
  type Manifest,
  type OverridePolicy,
  overrides,
  policies,
  type PropagationPolicy,
  taintPolicies,
  works,
} from './api.ts';
import { bindingStatusController } from './controllers/binding-status.ts';
import { bindingController } from './controllers/binding.ts';
import { runClusterStatus } from './controllers/cluster-status.ts';
import { clusterController, taintPolicyController } from './controllers/cluster.ts';
import { detector } from './controllers/detector.ts';
import { gracefulEviction, taintManager } from './controllers/eviction.ts';
import { runExecution } from './controllers/execution.ts';
import { Members } from './controllers/members.ts';
import { namespaceController } from './controllers/namespace.ts';
import { Caches, definitions, runController } from './runner.ts';
import { scheduler } from './scheduler.ts';
import {
  clusterFields,
  controllerManagerFlags,
  karmadaGates,
  overriderFields,
  propagationFields,
  schedulerFlags,
} from './settings.ts';

type Flags = ReadonlyMap<string, string>;

/** Parses `--feature-gates`. Returns an error message if it is invalid. */
function parseGates(text = ''): Flags | string {
  const gates = new Map<string, string>();
  for (const pair of text.split(',').filter(Boolean)) {
    const [name = '', value] = pair.split('=');
    if (value === undefined) return `missing bool value for ${name}`;
    if (settingType(karmadaGates, name) === undefined) return `unrecognized feature gate: ${name}`;
    if (parseBool(value) === undefined) return `invalid value of ${pair}`;
    gates.set(name, String(parseBool(value)));
  }
  return gates;
}

/** Reads the flags, waits until the API server serves Karmada's kinds, and then calls `run`. */
function startDaemon(
  process: Process,
  declaration: SettingsDeclaration,
  run: (caches: Caches, flags: Flags, gates: Flags) => void,
): Daemon {
  const refuse = (problem: string) => {
    process.printError(`Error: ${problem}\n`);
    return exitingDaemon(process);
  };
  const flags = parseCommandLine(process.args, declaration);
  if (typeof flags === 'string') return refuse(flags);
  const text = flags.get('feature-gates');
  const gates = parseGates(text);
  if (typeof gates === 'string')
    return refuse(`invalid argument "${text}" for "--feature-gates" flag: ${gates}`);
  reportNotSimulated(process, declaration, flags);
  reportNotSimulated(process, karmadaGates, gates);
  const found = clientFromFlags(process, flags, { qps: 40, burst: 60 });
  if ('problem' in found)
    return commandFailed(process, `error building kubeconfig: ${found.problem}`);
  const { program } = declaration;
  const client = found.with({ userAgent: `${program}/${karmadaVersion}` });
  klog(process, 'I', 'main.go:30', `${program} version: ${karmadaVersion}`);
  const receive = () =>
    void client.request({ method: 'GET', path: collectionPath(clusters) }, (response) =>
      isOk(response) ? run(new Caches(client), flags, gates) : process.after(1_000, {}),
    );
  receive();
  return { receive, signal: endOnSignal(process) };
}

export const startScheduler = (process: Process): Daemon =>
  startDaemon(process, schedulerFlags, (caches) =>
    caches.start([clusters, bindings, clusterBindings], () => runController(caches, scheduler)),
  );

export const startControllerManager = (process: Process): Daemon =>
  startDaemon(process, controllerManagerFlags, (caches, flags, gates) => {
    const policyKinds = [policies, clusterPolicies, overrides, clusterOverrides, taintPolicies];
    const builtIn = [definitions, resources.Namespace, resources.Secret];
    caches.start([clusters, bindings, clusterBindings, works, ...policyKinds, ...builtIn], () =>
      runControllers(caches, flags, gates),
    );
  });

function runControllers(caches: Caches, flags: Flags, gates: Flags): void {
  const duration = (flag: string, seconds: number) =>
    parseGoDuration(flags.get(flag) ?? '') ?? seconds * 1000;
  const hasFailover = gates.get('Failover') === 'true';
  const evicts =
    hasFailover &&
    flags.get('enable-no-execute-taint-eviction') === 'true' &&
    flags.get('enable-taint-manager') !== 'false';
  const controllers = [
    clusterController,
    namespaceController,
    detector,
    bindingController,
    bindingStatusController,
    gracefulEviction(duration('graceful-eviction-timeout', 600)),
    ...(hasFailover ? [taintPolicyController] : []),
    ...(evicts ? [taintManager] : []),
  ];
  for (const controller of controllers) runController(caches, controller);
  const members = new Members(caches);
  runClusterStatus(caches, members, {
    periodMs: Math.max(100, duration('cluster-status-update-frequency', 10)),
    failureThresholdMs: duration('cluster-failure-threshold', 30),
    successThresholdMs: duration('cluster-success-threshold', 30),
  });
  runExecution(caches, members);
  watchSelectedKinds(caches);
  reportFields(caches);
}

/** Watches each kind that a policy or a binding names, as soon as it is served. */
function watchSelectedKinds(caches: Caches): void {
  const ofPolicy = (policy: ApiObject) =>
    (policy as PropagationPolicy).spec.resourceSelectors.forEach((one) =>
      caches.watchTemplates(one),
    );
  const ofBinding = (binding: ApiObject) =>
    caches.watchTemplates((binding as Binding).spec.resource);
  for (const kind of [policies, clusterPolicies])
    caches.on(kind, { added: ofPolicy, updated: ofPolicy });
  for (const kind of [bindings, clusterBindings]) caches.on(kind, { added: ofBinding });
  const ofAll = () => [...caches.list(policies), ...caches.list(clusterPolicies)].forEach(ofPolicy);
  caches.on(definitions, { added: ofAll, updated: ofAll });
}

/** Reports the fields that have no effect here: in the log, in the side panel and as an Event. */
function reportFields(caches: Caches): void {
  const { client } = caches;
  const recorder = new EventRecorder(client, { component: 'karmada-controller-manager' });
  const specOf = (object: ApiObject) => [(object as Manifest).spec ?? {}];
  const overridersOf = (object: ApiObject) => {
    const { spec } = object as OverridePolicy;
    return [spec, ...(spec.overrideRules ?? [])].map(({ overriders }) => ({ ...overriders }));
  };
  const checks: [
    Resource,
    SettingsDeclaration,
    (object: ApiObject) => Record<string, unknown>[],
  ][] = [
    [clusters, clusterFields, specOf],
    [policies, propagationFields, specOf],
    [clusterPolicies, propagationFields, specOf],
    [overrides, overriderFields, overridersOf],
    [clusterOverrides, overriderFields, overridersOf],
  ];
  for (const [resource, declaration, partsOf] of checks) {
    const report = (object: ApiObject, parts: Record<string, unknown>[]) => {
      const given = parts.flatMap((part) => settingsOfFields(listConfigFields(declaration, part)));
      const subject = `${object.kind} ${keyOf(object)}`;
      for (const message of reportNotSimulated(client.process, declaration, given, subject))
        recorder.record(object, { type: 'Warning', reason: 'NotSimulated', message });
    };
    const changed = (object: ApiObject) => report(object, partsOf(object));
    caches.on(resource, {
      added: changed,
      updated: changed,
      deleted: (object) => report(object, []),
    });
  }
}
