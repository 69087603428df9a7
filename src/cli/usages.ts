/** The names, usage texts and flags of the commands. It does not import their code. */
import type { Usage } from './command.ts';

export const usages = {
  run: {
    usage: 'run [FILE|-] [--world W] [--seed N] [--save FILE]',
    about: 'Run a shell script on the console of a fresh world, in simulated time.',
    flags: { world: 'a world', seed: 'a whole number', save: 'a file' },
  },
  replay: {
    usage: "replay FILE [--until MS] [--console] [--then 'COMMAND'] [--workers N]",
    about:
      'Run a saved session again. Prints the hash of its history, or the text of its console, or what a command says there afterwards.',
    // oxlint-disable-next-line unicorn/no-thenable -- a flag's name; this object is never awaited
    flags: { workers: 'how many', until: 'simulated ms', console: true, then: 'a command' },
  },
  serve: {
    usage:
      'serve [FILE] [--port P] [--api-port P] [--host ADDRESS] [--http] [--certs DIR] [--kubeconfig FILE] ' +
      '[--user NAME[:GROUP,...]]... [--world W | --rig] [--speed X] [--seed N] [--save FILE]',
    about:
      "Serve a world's API on loopback for kubectl and other clients, and the app beside it. With a saved session it goes on from its end.",
    flags: {
      port: 'a port',
      'api-port': 'a port',
      host: 'an address: others than 127.0.0.1 are served to whoever has the token',
      http: true,
      certs: 'a folder for the certificate authority, to have it again',
      kubeconfig: 'a file to write',
      user: 'NAME[:GROUP,...]: one more user of the cluster',
      rig: true,
      world: 'a world',
      speed: 'a factor',
      seed: 'a whole number',
      save: 'a file',
    },
  },
  exec: {
    usage: 'exec [--kubeconfig FILE] [--server URL] [--token TOKEN] [-i] -- COMMAND…',
    about: 'Run a console command in a world that is being served.',
    flags: {
      kubeconfig: 'the file that serve wrote; otherwise $KUBECONFIG',
      server: "the API's address, as serve printed it",
      token: 'the token that serve printed',
      i: true,
    },
  },
  lesson: {
    usage: [
      'lesson check [ID...] [--watch] [--all | --seeds N] [--port P] [--folder lessons]',
      'lesson play ID [WAY]',
      'lesson par ID',
      'lesson coverage',
      'lesson new ID',
      'lesson preview ID [--port P]',
      'lesson record SESSION',
      'lesson sync [ID...] [--accept]',
      'lesson results FILE... [--verify]',
    ].join('\n  kubarium '),
    about:
      'Prove that lessons work, and help to write them: see lessons/README.md. Or tell who reached what, from the files that learners hand in.',
    flags: {
      folder: 'the folder of all lessons',
      watch: true,
      all: true,
      accept: true,
      verify: true,
      port: 'a port',
      seeds: 'in how many clusters each solution is played',
    },
  },
  chaos: {
    usage: 'chaos [--seed N] [--seeds N] [--for 10m] [--world W] [--calm] [--save FILE]',
    about:
      'Let people work and things break at random, mend all, and say whether the cluster holds.',
    flags: {
      seed: 'a whole number',
      seeds: 'how many',
      for: 'a duration',
      world: 'a world',
      calm: true,
      save: 'a file',
    },
  },
  bench: {
    usage: 'bench [--json] [--only NAME] [--pods N] [--nodes N] [--watchers N]',
    about: 'Measure the kernel and whole worlds, each beside a bare loop in the same run.',
    flags: {
      json: true,
      only: 'part of a name',
      pods: 'how many',
      nodes: 'how many',
      watchers: 'how many',
    },
  },
} as const satisfies Readonly<Record<string, Usage>>;
