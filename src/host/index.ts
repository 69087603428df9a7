/**
 * A simulated Linux computer: files, processes, network and container runtime. It does not depend
 * on Kubernetes.
 */
export {
  type FileEntry,
  type FileError,
  type FileTable,
  Files,
  normalizePath,
  parentOf,
} from './files/files.ts';
export { editorOf, openEditors } from './terminals/editing.ts';
export { executable, programIn, programKey } from './files/executable.ts';
export { Inbox, type Source } from './processes/inbox.ts';
export { defaultPath, loginEnvironment } from './processes/login.ts';
export { Machine, type MachineDescription } from './machine.ts';
export { Process, type OutputSink, type SpawnOptions } from './processes/process.ts';
export {
  type Daemon,
  type HostRequest,
  type Program,
  type ProgramTable,
  select,
  type SelectResult,
  type Signal,
  type SigtermAction,
  endOnSignal,
  parseSignal,
  signalNumbers,
  sleep,
  take,
} from './processes/program.ts';
export type {
  CloseReason,
  Connection,
  ConnectionHandler,
  ConnectOptions,
  Datagram,
  EchoReply,
  Endpoint,
  Listener,
  NetNamespace,
  UdpSocket,
} from './net/socket.ts';
export { processGroupOf, interrupt, Terminal, type Tty } from './terminals/terminal.ts';
export { type Identity, isAllowed, isCapable, readBit } from './permissions/identity.ts';
