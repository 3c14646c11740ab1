import type { PlayText } from '#text/missions/quorum-store'
import { knownHolders } from '../protocol.ts'
import type { ActiveRequest } from '../state.ts'
import { versionName } from './quorum-picture.ts'
import type { Replica } from './quorum-picture.ts'

/** Says who has answered a request's current phase and with what, and the quorum sizes that its next step needs. */
export function describeRequest(
  { request: { operation }, coordination }: ActiveRequest,
  replicas: readonly Replica[],
  { spoken: t }: PlayText,
): string {
  if (coordination.phase === 'store') {
    const nodes = knownHolders(coordination).toSorted()
    return t.stored({ nodes, count: nodes.length, ...operation })
  }
  const replies = replicas.flatMap(({ id, copy }) =>
    copy === null ? [] : { id, value: copy.value, version: versionName(copy, replicas) },
  )
  const sentences = replies.map(({ value, version }) => {
    const nodes = replies.filter(other => other.version === version && other.value === value).map(({ id }) => id)
    return t.replied({ nodes: nodes.toSorted(), count: nodes.length, value, version })
  })
  return [...new Set(sentences), t.sizes(operation)].join(' ')
}
