/** Builds the pages into dist/ if their sources have changed. Exits the process if the build fails. */
export function ensureBuilt(): Promise<void>
