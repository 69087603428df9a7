import { phrasesOf } from '../phrase.ts';

export interface MachinesWords {
  title: [];
  vm: [];
  system: [];
  ownKernel: [];
  hypervisor: [];
  hardware: [];
  yours: [];
  providers: [];
  off: [];
  onAgain: [];
  running: [];
  stopped: [];
  startedAgain: [];
  after: [seconds: number];
  replacedAfter: [seconds: number];
  waited: [system: string];
  missedHeartbeats: [count: number, seconds: number];
  restartDelay: [seconds: number];
  noHeartbeat: [seconds: number];
  afterBoot: [];
  noDocker: [];
  manager: [];
  worker: [];
  pods: [];
  apiServer: [];
  port: [port: number];
  calls: [];
  reports: [];
  logs: [];
}

export const say = phrasesOf<MachinesWords>('machines');
