/** The environment of a login shell, over SSH or in the console. */

/** The default PATH of Debian and Docker. */
export const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export const loginEnvironment = (user: string, home: string): Readonly<Record<string, string>> => ({
  HOME: home,
  USER: user,
  SHELL: '/bin/bash',
  TERM: 'xterm-256color',
  PATH: defaultPath,
  PS1: '\\u@\\h:\\w\\$ ',
});
