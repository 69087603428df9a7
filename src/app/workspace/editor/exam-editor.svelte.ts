/** How the editor differs under exam conditions. */
export const examEditor = $state({
  /** Makes vim the default editor, and turns off all help with YAML and the ordinary editor. */
  isOn: false,
});
