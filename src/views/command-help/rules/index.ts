/** The rules for one command, in the order in which the shell and the tool read it. */
import type { CommandRule, Invocation } from '../invocation.ts';
import { type Scope, scopeOf } from '../kubectl-scope.ts';
import { checkConnection } from './connection.ts';
import { checkBuild, checkEngineContainer, checkImage } from './docker.ts';
import { checkFiles, checkGitDirectory } from './files.ts';
import { checkArgumentCount, checkFlags, checkSpaces, checkValues } from './flags.ts';
import { checkForbidden } from './forbidden.ts';
import { checkReleasedValues, checkValuesSyntax } from './helm-values.ts';
import { checkChart, checkRelease, checkRepository } from './helm.ts';
import { checkEmptyList, checkNames } from './kubectl-names.ts';
import { checkDrain, checkPairs, checkRequiredFlags, checkSeparators } from './kubectl-syntax.ts';
import {
  checkContainer,
  checkContext,
  checkNamespace,
  checkTargetState,
  checkTypes,
} from './kubectl-targets.ts';
import {
  checkExplainedField,
  checkFormats,
  checkForwardedPort,
  checkRepeatedFlag,
  checkRunName,
  checkTypeForm,
} from './kubectl-values.ts';
import { checkHost, checkMachine, checkRedirect, checkRoot, checkUnit } from './machines.ts';
import { checkManifests } from './manifests.ts';
import { checkEtcdTool, checkKubeadm } from './node-tools.ts';
import { checkPlaceholders } from './placeholders.ts';
import { checkProgram } from './program.ts';
import { checkRequest } from './requests.ts';
import { checkSubcommand } from './subcommands.ts';
import { checkFlagAfterDash, checkUnquotedSchedule } from './misread-words.ts';

const forProgram = (names: RegExp, ...own: readonly CommandRule[]): CommandRule[] =>
  own.map(
    (rule) => (invocation) => (names.test(invocation.program) ? rule(invocation) : undefined),
  );

const inCluster =
  (rule: (invocation: Invocation, scope: Scope) => ReturnType<CommandRule>): CommandRule =>
  (invocation) => {
    const scope = scopeOf(invocation);
    return scope && rule(invocation, scope);
  };

export const rules: readonly CommandRule[] = [
  checkProgram,
  checkPlaceholders,
  checkSpaces,
  ...forProgram(/^kubectl$/, checkFlagAfterDash, checkUnquotedSchedule, checkSeparators),
  checkSubcommand,
  checkFlags,
  checkValues,
  checkMachine,
  checkRedirect,
  checkRoot,
  checkHost,
  checkUnit,
  checkFiles,
  ...forProgram(/^git$/, checkGitDirectory),
  ...forProgram(/^(kubectl|helm)$/, checkConnection),
  ...forProgram(/^kubeadm$/, checkKubeadm),
  ...forProgram(/^etcd[cu]tl$/, checkEtcdTool),
  ...forProgram(
    /^kubectl$/,
    checkRequiredFlags,
    checkPairs,
    checkContext,
    checkFormats,
    checkExplainedField,
    checkRepeatedFlag,
    ...[
      checkTypeForm,
      checkTypes,
      checkNamespace,
      checkNames,
      checkEmptyList,
      checkContainer,
      checkTargetState,
      checkForwardedPort,
      checkRunName,
      checkManifests,
    ].map(inCluster),
    checkDrain,
  ),
  ...forProgram(/^(docker|podman)$/, checkBuild, checkImage, checkEngineContainer),
  ...forProgram(
    /^helm$/,
    checkRepository,
    checkChart,
    checkValuesSyntax,
    inCluster(checkRelease),
    inCluster(checkReleasedValues),
  ),
  ...forProgram(/^(kubectl|helm)$/, checkForbidden),
  checkRequest,
  checkArgumentCount,
];
