/** Gives a field at the top of a manifest a leading dot, which tells it from a form's own fields. */
export const asManifestPath = (field: string): string =>
  field.includes('.') ? field : `.${field}`;
