/** The names of the functions that compare whole sets. The page has a text for each. */
export type ComparisonName =
  | `${'extra' | 'missing'}${'Permissions' | 'Traffic' | 'Routes'}`
  | `${'gained' | 'lost'}PermissionsExcept`
  | 'forbiddenPermissions'
  | 'extraSelectedPods';
