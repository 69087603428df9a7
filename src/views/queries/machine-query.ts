/**
 * Queries that need the machine itself: live statecharts, processes, routes, files. They run in the
 * machine's thread (the director's or a shard's) and return plain data.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Machine } from '../../host/index.ts';
import { type MachineHealth, readHealth } from '../diagnosis/cluster/health-reader.ts';
import type { ConfigBinding } from '../diagrams/config-bindings.ts';
import {
  type ConfigValue,
  readConfigValues,
  readDirectory,
  readLayers,
  type DirectoryListing,
} from '../diagrams/machine-readers.ts';
import type { MachineData } from '../diagrams/machine-data.ts';
import type { ChartScope } from '../diagrams/types.ts';
import { type ChartReading, readChart, readQueueActivity } from '../diagrams/statechart/reader.ts';
import {
  type EngineName,
  readImageStore,
  type StoreContents,
} from '../diagrams/image-store-reader.ts';
import { type NetworkSettings, readNetwork } from '../diagnosis/network/network-reader.ts';
import { readShell, type ShellDetails, type ShellQuery } from '../command-help/shell-reader.ts';
import {
  type ContainerRun,
  type ImageAvailability,
  readBuiltImages,
  readContainerRun,
  readImageAvailability,
} from '../diagnosis/workloads/runtime-reader.ts';
import type { ImageReference } from '../../host/runtime/index.ts';
import {
  type ConnectionQuery,
  type ConnectionReading,
  readConnection,
} from '../pictures/connection-reader.ts';
import { type FileQuery, type FileReadings, readFilesOn } from '../pictures/file-reader.ts';
import {
  type MachineSnapshot,
  readSnapshot,
  type SnapshotQuery,
} from '../pictures/forms/compare/snapshot-reader.ts';
import {
  type ContentsQuery,
  type PodContents,
  readContents,
} from '../pictures/forms/pod/contents-reader.ts';
import {
  readSystem,
  type SystemQuery,
  type SystemReading,
} from '../pictures/forms/files/system-reader.ts';
import {
  type MachineDevices,
  readDevices,
  readNatChain,
} from '../pictures/forms/overlay/devices/device-reader.ts';
import { readServiceRule, type RuleQuery } from '../pictures/forms/service/rule-reader.ts';
import { type FirewallRule, readFirewall } from '../pictures/forms/machines/firewall-reader.ts';
import { completeOn } from './complete.ts';
import { reflectorTable } from './inspect/component.ts';
import { type Table, machineTables, podTables, processTable } from './inspect/tables.ts';
import { sampleUsage, type UsageSample } from '../usage/usage-reader.ts';
import type { DecisionFacts } from '../observer/observer.ts';
import type { Completion } from '../../lib/terminal/tab-completion.ts';
import type { FileDigest } from '../../host/runtime/exec-files.ts';
import type { UsersFile } from '../../host/files/users-files.ts';

export type MachineQuery =
  | ShellQuery
  | RuleQuery
  | ConnectionQuery
  | SnapshotQuery
  | ContentsQuery
  | FileQuery
  | SystemQuery
  | { readonly type: 'pod'; readonly pod: Pod; readonly decision?: DecisionFacts }
  | { readonly type: 'machine' }
  | { readonly type: 'health' }
  | { readonly type: 'usage' }
  | { readonly type: 'devices' }
  | { readonly type: 'nat-chain'; readonly name: string }
  | { readonly type: 'component'; readonly name: string }
  | {
      readonly type: 'config-values';
      readonly uid: string;
      readonly bindings: readonly ConfigBinding[];
    }
  | { readonly type: 'directory'; readonly path: string; readonly hasText: boolean }
  | { readonly type: 'layers' }
  | { readonly type: 'firewall' }
  | { readonly type: 'users-files'; readonly maxLength: number }
  | { readonly type: 'image-availability'; readonly reference: ImageReference }
  | { readonly type: 'built-images'; readonly engine: EngineName }
  | { readonly type: 'container-run'; readonly id: string }
  | { readonly type: 'chart'; readonly scope: ChartScope; readonly instance: string | undefined }
  | { readonly type: 'queues'; readonly since: number }
  | { readonly type: 'network'; readonly uid?: string | undefined }
  | { readonly type: 'image-store'; readonly engine?: EngineName }
  /** Tab completion. `objects` are the objects that a command may name. */
  | {
      readonly type: 'complete';
      readonly line: string;
      readonly cursor: number;
      readonly terminal: string;
      readonly objects: readonly ApiObject[];
    };

export interface MachineDetails extends ShellDetails {
  readonly tables: readonly Table[];
  readonly health?: MachineHealth;
  readonly usage?: UsageSample;
  readonly devices?: MachineDevices;
  readonly natChain?: readonly string[];
  readonly availability?: ImageAvailability | undefined;
  readonly builtImages?: readonly string[];
  readonly run?: ContainerRun | undefined;
  readonly completion?: Completion;
  readonly configValues?: readonly ConfigValue[];
  readonly directory?: DirectoryListing | undefined;
  readonly files?: FileReadings | undefined;
  readonly snapshot?: MachineSnapshot;
  readonly system?: SystemReading;
  readonly usersFiles?: readonly UsersFile[];
  readonly execFiles?: readonly FileDigest[];
  readonly contents?: PodContents;
  readonly layers?: MachineData;
  readonly firewall?: readonly FirewallRule[];
  readonly network?: NetworkSettings | undefined;
  readonly ruleEndpoints?: readonly string[] | undefined;
  readonly connection?: ConnectionReading;
  readonly chart?: ChartReading;
  readonly queues?: ReturnType<typeof readQueueActivity>;
  readonly imageStore?: StoreContents;
}

const noDetails: MachineDetails = { tables: [] };

export function runMachineQuery(machine: Machine, request: MachineQuery): MachineDetails {
  switch (request.type) {
    case 'pod':
      return { tables: podTables(request.pod, machine, request.decision) };
    case 'machine':
      return { tables: machine.isOn ? machineTables(machine) : [] };
    case 'health':
      return { ...noDetails, health: readHealth(machine) };
    case 'usage':
      return { ...noDetails, usage: sampleUsage(machine) };
    case 'devices':
      return { ...noDetails, devices: readDevices(machine) };
    case 'nat-chain':
      return { ...noDetails, natChain: readNatChain(machine, request.name) };
    case 'component':
      return component(machine, request.name);
    case 'config-values':
      return {
        ...noDetails,
        configValues: readConfigValues(machine, request.uid, request.bindings),
      };
    case 'directory':
      return { ...noDetails, directory: readDirectory(machine, request.path, request.hasText) };
    case 'files':
      return { ...noDetails, files: readFilesOn(machine, request) };
    case 'system':
      return { ...noDetails, system: readSystem(machine, request) };
    case 'image-availability':
      return { ...noDetails, availability: readImageAvailability(machine, request.reference) };
    case 'built-images':
      return { ...noDetails, builtImages: readBuiltImages(machine, request.engine) };
    case 'container-run':
      return { ...noDetails, run: readContainerRun(machine, request.id) };
    case 'snapshot':
      return { ...noDetails, snapshot: readSnapshot(machine, request) };
    case 'users-files':
      return {
        ...noDetails,
        usersFiles: machine.usersFiles.list(request.maxLength),
        execFiles: machine.execFiles.list(),
      };
    case 'layers':
      return { ...noDetails, layers: readLayers(machine) };
    case 'firewall':
      return { ...noDetails, firewall: readFirewall(machine) };
    case 'chart':
      return { ...noDetails, chart: readChart(machine.site, request.scope, request.instance) };
    case 'network':
      return { ...noDetails, network: readNetwork(machine, request.uid) };
    case 'pod-contents':
      return { ...noDetails, contents: readContents(machine, request) };
    case 'service-rule':
      return { ...noDetails, ruleEndpoints: readServiceRule(machine, request) };
    case 'connection':
      return { ...noDetails, connection: readConnection(machine, request) };
    case 'queues':
      return { ...noDetails, queues: readQueueActivity(machine.site, request.since) };
    case 'image-store':
      return { ...noDetails, imageStore: readImageStore(machine, request.engine) };
    case 'prompts':
    case 'shell':
    case 'path':
      return { ...noDetails, ...readShell(machine, request) };
    case 'complete': {
      const { line, cursor, objects, terminal } = request;
      return { ...noDetails, completion: completeOn(machine, objects, line, cursor, terminal) };
    }
  }
}

function component(machine: Machine, name: string): MachineDetails {
  const processes = [...machine.processes.values()].filter(({ program }) => program.name === name);
  return {
    tables: [processTable(processes), reflectorTable(machine, name)].filter(
      ({ rows }) => rows.length > 0,
    ),
  };
}
