/** Notices about late or missing files. The loader bundles both languages, because further downloads may fail. */
export const english = {
  waitingForFile: (name: string): string => `Waiting for part of this page (${name}). Still trying…`,
  waitingForServer: 'Waiting for the server. Still trying…',
  missing: 'Part of this page did not load. Check your network, then reload the page.',
  reload: 'Reload',
  close: 'Close',
}
