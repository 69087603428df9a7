/** Every kubectl command, in the order in which `kubectl --help` lists them. */
import type { Command } from '../command.ts';
import { apiResources, apiVersions } from './api-resources.ts';
import { apply } from './apply.ts';
import { cordon, uncordon } from './cordon.ts';
import { cp } from './cp.ts';
import { create } from './create.ts';
import { deleteCommand } from './delete.ts';
import { describe } from './describe.ts';
import { drain } from './drain.ts';
import { attach, exec } from './exec.ts';
import { expose } from './expose.ts';
import { get } from './get.ts';
import { annotate, label } from './label.ts';
import { logs } from './logs.ts';
import { portForward } from './port-forward.ts';
import { proxy } from './proxy.ts';
import { rollout } from './rollout.ts';
import { run } from './run.ts';
import { scale } from './scale.ts';
import { set } from './set.ts';
import { taint } from './taint.ts';
import { version } from './version.ts';
import { auth } from './auth.ts';
import { certificate } from './certificate.ts';
import { config } from './config.ts';
import { debug } from './debug.ts';
import { diff } from './diff.ts';
import { edit } from './edit.ts';
import { events } from './events.ts';
import { explain } from './explain.ts';
import { kustomize } from './kustomize.ts';
import { patch, replace } from './patch.ts';
import { wait } from './wait.ts';
import { autoscale } from './autoscale.ts';
import { clusterInfo } from './cluster-info.ts';
import { top } from './top.ts';
import { completion } from './completion.ts';
import { plugin } from './plugin.ts';
import { options } from './options.ts';
import { alpha, kuberc } from './kuberc.ts';

/** The remaining kubectl commands. */
const otherCommands: readonly Command[] = [
  certificate,
  explain,
  auth,
  events,
  diff,
  patch,
  replace,
  wait,
  kustomize,
  edit,
  debug,
  config,
  autoscale,
  clusterInfo,
  top,
  completion,
  plugin,
  options,
  kuberc,
  alpha,
];

export const commands: readonly Command[] = [
  create,
  expose,
  run,
  set,
  get,
  deleteCommand,
  rollout,
  scale,
  cordon,
  uncordon,
  drain,
  taint,
  describe,
  logs,
  attach,
  exec,
  portForward,
  proxy,
  cp,
  apply,
  label,
  annotate,
  apiResources,
  apiVersions,
  version,
  ...otherCommands,
];
