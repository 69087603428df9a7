/**
 * The general commands of the console and of images. kubectl and the network commands are separate.
 */
import type { Program } from '../../host/index.ts';
import { withErrorReporting } from '../command.ts';
import { bc } from './bc.ts';
import { dd } from './dd.ts';
import { df } from './df.ts';
import { diff } from './diff.ts';
import { digestCommands } from './digests.ts';
import { dumpCommands } from './dumps.ts';
import { editors } from './editor.ts';
import { fileCommands } from './files.ts';
import { gzipCommands } from './gzip.ts';
import { jq } from './jq/index.ts';
import { du } from './du.ts';
import { lsblk } from './lsblk.ts';
import { man } from './man/index.ts';
import { pagers } from './pager.ts';
import { openssl } from './openssl/index.ts';
import { aptPrograms } from './packages/apt.ts';
import { processCommands } from './processes.ts';
import { wrapperCommands } from './wrappers.ts';
import { mountCommands } from './mounts.ts';
import { sizeCommands } from './sizes.ts';
import { smallUtilities } from './small-utilities.ts';
import { sudoedit } from './sudoedit.ts';
import { systemCommands } from './system.ts';
import { tar } from './tar.ts';
import { terminalCommands } from './terminal.ts';
import { textCommands } from './text.ts';
import { top } from './top.ts';
import { namespaceCommands } from './namespaces.ts';

export const commands: readonly Program[] = [
  ...textCommands,
  ...fileCommands,
  ...processCommands,
  ...systemCommands,
  ...wrapperCommands,
  ...editors,
  sudoedit,
  ...gzipCommands,
  tar,
  top,
  jq,
  dd,
  df,
  lsblk,
  diff,
  openssl,
  bc,
  ...digestCommands,
  ...dumpCommands,
  ...sizeCommands,
  ...pagers,
  man,
  du,
  ...smallUtilities,
  ...mountCommands,
  ...namespaceCommands,
  ...terminalCommands,
  ...aptPrograms,
].map(withErrorReporting);
