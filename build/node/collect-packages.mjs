export const collectPackages = () => '{}';
