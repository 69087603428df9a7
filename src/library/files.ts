/** Reads and writes the files of a world's machines. */
import { posix } from 'node:path';
import { isUint8Array } from 'node:util/types';
import type { ScriptWorld } from '../cli/script-world.ts';
import { homeOf } from '../host/files/home.ts';
import type { Machine } from '../host/index.ts';
import { textOf } from '../kernel/bytes.ts';
import { fitsImport, foldersOf, maxImportMegabytes } from '../lib/file-import.ts';
import type { World } from '../world/index.ts';
import { check, unknownName } from './arguments.ts';

export function machineNamed({ machines }: World, name = 'laptop'): Machine {
  const machine = machines.get(name);
  if (machine === undefined) throw unknownName('machine', name, machines.keys());
  return machine;
}

const absolutePath = ({ description }: Machine, path: string): string =>
  posix.resolve(homeOf(description.role), path.replace(/^~(\/|$)/, './'));

/** Checks a file's content, and returns it as the simulation stores it. */
export function readContent(content: string | Uint8Array): string {
  check('the content', content, {
    expected: 'a string or a Uint8Array',
    accepts: (value) => typeof value === 'string' || isUint8Array(value),
  });
  if (!fitsImport({ count: 1, bytes: Buffer.byteLength(content) }))
    throw new RangeError(`the file is too large: the limit is ${maxImportMegabytes} MB`);
  return typeof content === 'string' ? content : textOf(content);
}

export function writeMachineFile(
  booted: ScriptWorld,
  given: string,
  text: string,
  name?: string,
): void {
  const machine = machineNamed(booted.world, name);
  const { files } = machine;
  const path = absolutePath(machine, given);
  const refusal = (cause: string): Error => new Error(`cannot write ${path}: ${cause}`);
  if (given.endsWith('/') || files.stat(path)?.type === 'directory')
    throw refusal('it is a folder');
  const blocking = foldersOf(path).find((folder) => files.stat(folder)?.type === 'file');
  if (blocking !== undefined) throw refusal(`${blocking} is not a folder`);
  booted.apply({ type: 'file', path, text, ...(name && { machine: name }) });
  if (files.read(path) !== text) throw refusal('the file system did not store it');
}

export function readMachineFile(world: World, given: string, name?: string): string {
  const machine = machineNamed(world, name);
  const path = absolutePath(machine, given);
  const text = machine.files.read(path);
  if (text !== undefined) return text;
  const isFolder = machine.files.stat(path)?.type === 'directory';
  throw new Error(`cannot read ${path}: ${isFolder ? 'it is a folder' : 'no such file'}`);
}
