import type { Help } from './types.ts';

export const completionHelp = {
  name: 'completion',
  short: 'Print the script that lets Tab complete kubectl commands',
  details: [
    "Name your shell: bash, zsh, fish or powershell. Load the script in the shell's start-up file to have it in every terminal.",
    'bash also needs the package bash-completion (bash-completion@2 in Homebrew).',
  ],
  examples: [
    ['bash, in this terminal', 'source <(kubectl completion bash)'],
    ['bash, in every new terminal', "echo 'source <(kubectl completion bash)' >> ~/.bashrc"],
    ['bash, also for the alias k', 'alias k=kubectl\ncomplete -o default -F __start_kubectl k'],
    [
      'bash with Homebrew on macOS',
      'kubectl completion bash > "$HOMEBREW_PREFIX/etc/bash_completion.d/kubectl"',
    ],
    ['zsh: run this, or add it to ~/.zshrc', 'source <(kubectl completion zsh)'],
    ['fish: run this, or add it to ~/.config/fish/config.fish', 'kubectl completion fish | source'],
    [
      'PowerShell: run this, or add it to $PROFILE',
      'kubectl completion powershell | Out-String | Invoke-Expression',
    ],
  ],
  usage: 'kubectl completion SHELL [options]',
  flags: {},
} as const satisfies Help;
