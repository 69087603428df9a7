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
import { viewerCommands } from './viewers.ts';
import { openssl } from './openssl.ts';
import { aptPrograms } from './packages/apt.ts';
import { processes } from './processes.ts';
import { running } from './running.ts';
import { roots } from './roots.ts';
import { sizes } from './sizes.ts';
import { small } from './small.ts';
import { system } from './system.ts';
import { tar } from './tar.ts';
import { terminal } from './terminal.ts';
import { text } from './text.ts';
import { top } from './top.ts';

export const commands: readonly Program[] = [
  ...text,
  ...fileCommands,
  ...processes,
  ...system,
  ...running,
  ...editors,
  ...gzipCommands,
  tar,
  top,
  jq,
  dd,
  df,
  diff,
  openssl,
  bc,
  ...digestCommands,
  ...dumpCommands,
  ...sizes,
  ...viewerCommands,
  ...small,
  ...roots,
  ...terminal,
  ...aptPrograms,
].map(withErrorReporting);
