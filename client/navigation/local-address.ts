// The URL of the replay of a recording that no server has: a solo round, a run of bots or of a challenge, or a file.

import type { NodeId } from '#shared/sim/model/types.ts'
import { pathTo } from './paths.ts'

export interface LocalAddress {
  /** The `recordingChecksum`, by which the browser finds the recording, or recognises its file. */
  checksum: string
  /** The node that the reader played. */
  ownNode?: NodeId | undefined
}

/** Returns the URL of a local recording's replay. `fragment` names the moment. */
export function localPath({ checksum, ownNode }: LocalAddress, fragment = ''): string {
  const query = new URLSearchParams({ recording: checksum, ...(ownNode !== undefined && { own: ownNode }) })
  return pathTo(`/replay?${query.toString()}${fragment}`)
}

/** Parses the query of a `localPath`. Returns null for any other query. */
export function parseLocalQuery(search: string): LocalAddress | null {
  const query = new URLSearchParams(search)
  const checksum = query.get('recording') ?? ''
  return /^[\da-f]{16}$/.test(checksum) ? { checksum, ownNode: query.get('own') ?? undefined } : null
}
