import type { SpawnOptions } from 'node:child_process'

/** Runs a program on the pinned Node, inheriting stdio and forwarding signals. Resolves to its exit code. */
export function runOnPinnedNode(args: readonly string[], options?: SpawnOptions): Promise<number>

/** Node flags for the server process. */
export const serverFlags: readonly string[]
